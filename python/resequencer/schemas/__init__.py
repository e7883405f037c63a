"""Finds the schemas of Kafka values. Spark's own modules decode the values."""
