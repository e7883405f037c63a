"""Lists and opens the files of an S3 bucket, with the variables that the profile's target `s3` reads."""

import os
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, BinaryIO
from urllib.parse import quote

from resequencer.proposing.listing import Listing, is_visible, listing_among
from resequencer.proposing.model import ProposalError
from resequencer.proposing.tables import METADATA
from resequencer.reading.content import File


@dataclass(frozen=True)
class _Object(File):
    """Its path begins with the bucket."""

    storage: Any = field(default=None, compare=False)

    def opened(self) -> BinaryIO:
        stream: BinaryIO = self.storage.open_input_file(str(self.path)[1:])
        return stream


def bucket_listing(path: Path) -> Listing:
    """Return the files at `/bucket/key`. Raises OSError if the storage refuses."""
    from pyarrow import fs  # slow to import

    if not all(map(os.environ.get, ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"))):
        raise ProposalError("A bucket needs credentials. Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.")
    storage = fs.S3FileSystem(
        access_key=os.environ["AWS_ACCESS_KEY_ID"],
        secret_key=os.environ["AWS_SECRET_ACCESS_KEY"],
        session_token=os.environ.get("AWS_SESSION_TOKEN"),
        region=os.environ.get("AWS_REGION", "us-east-1"),
        endpoint_override=os.environ.get("AWS_ENDPOINT_URL"),
    )
    top = storage.get_file_info(str(path)[1:])
    if top.type == fs.FileType.NotFound:
        raise ProposalError(f"s3a:/{path} does not exist.")
    found = [top] if top.is_file else storage.get_file_info(fs.FileSelector(top.path, recursive=True))
    files = [_Object(f"s3a:///{quote(one.path)}", one.size, storage=storage) for one in found if one.size]
    metadata = [
        file for file in files if file.path.parent.parent == path and any(map(file.path.match, METADATA))
    ]
    return listing_among([file for file in files if is_visible(file.path.relative_to(path))], path, metadata)
