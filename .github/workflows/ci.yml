name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/run -Pcoverage
      - name: Keep the output of the tests and the coverage report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            modules/*/target/*-reports
            modules/lab/target/site

  parts:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/full --list | cut -d ' ' -f 1 | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  full:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The part upgrade builds an earlier commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - if: startsWith(matrix.part, 'terraform')
        uses: hashicorp/setup-terraform@v3
        with:
          terraform_version: 1.15.5
          terraform_wrapper: false
      - if: matrix.part == 'writer-pipelines' || matrix.part == 'workflows'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/full "$PART"
        env:
          PART: ${{ matrix.part }}
      - name: Keep the output of the tests
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.part }}
          path: modules/*/target/*-reports
