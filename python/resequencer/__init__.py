"""Python modules for the parts of message ordering that dbt cannot do in SQL. They run without dbt."""

import warnings

# PySpark prints this in every process. The tests run the parts of it that this package uses on pandas 3.
warnings.filterwarnings("ignore", "PySpark does not yet fully support pandas", FutureWarning)
