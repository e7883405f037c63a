name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    env:
      RESEQUENCER_BROWSER: google-chrome
    steps:
      - uses: actions/checkout@v4
        with:
          # The upgrade tests run the code of earlier releases.
          fetch-depth: 0
      - uses: actions/setup-python@v5
        with:
          python-version-file: .python-version
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
      - run: .ci/run
