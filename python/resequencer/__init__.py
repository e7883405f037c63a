"""Python modules for the parts of message ordering that dbt cannot do in SQL. They run without dbt."""
