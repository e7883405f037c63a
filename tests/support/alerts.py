"""The data tests that warn in a lean project."""


def warnings(project, **settings):
    """The tests that warn, each with its number of rows."""
    tested = project.invoke("test", "--select", "tag:resequencer_alert", **settings)
    assert tested.success
    assert sum(one.node.resource_type == "test" for one in tested.result.results) == 2
    return {one.node.name: one.failures for one in tested.result.results if one.status == "warn"}
