"""Finds, installs and prepares Java and the jars that Spark needs."""
