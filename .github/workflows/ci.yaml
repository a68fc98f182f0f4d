name: CI

on:
  push:
    branches: [main]
  pull_request:
  # Each night, with the profile "full".
  schedule:
    - cron: "17 2 * * *"
  workflow_call:
    inputs:
      full:
        description: Whether to run the tests of the profile "full" too
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (inputs.full || github.event_name == 'schedule') && 135 || 75 }}
    steps:
      - uses: actions/checkout@v5
        with:
          # The linter compares with an earlier commit.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            17
            25
      # .ci/run installs Redis and Helm with it.
      - uses: mamba-org/setup-micromamba@v2
      - name: Test
        env:
          PROFILE: ${{ (inputs.full || github.event_name == 'schedule') && '-Pfull' || '' }}
        # Only root can install the missing packages, and create the network namespaces that some tests use.
        run: sudo env PATH="$PATH" JAVA_HOME="$JAVA_HOME" JAVA17_HOME="$JAVA_HOME_17_X64" .ci/run ${PROFILE:+"$PROFILE"}
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports
          path: target/*-reports

  image:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    env:
      COMPOSE_FILE: config/compose.yaml
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: sudo apt-get -qq update && sudo apt-get -qq install -y redis-tools
      - run: docker compose up --build --wait
      - name: Write through one node, and read through another
        run: |
          redis-cli -e -p 7301 set greeting hello
          test "$(redis-cli -p 7303 get greeting)" = hello
      - run: docker compose logs
        if: failure()
