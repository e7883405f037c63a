"""The lake's server: one process that keeps dbt and Spark warm for the commands of a terminal."""
