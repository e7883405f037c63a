# The macros that need no ledger. The whole package has the same name, and includes these files.
name: resequencer
version: "0.9.0"
config-version: 2
require-dbt-version: [">=1.8.0", "<3.0.0"]

macro-paths: [macros]
