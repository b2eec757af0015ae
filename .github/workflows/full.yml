name: Full tests

on:
  schedule:
    - cron: "43 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/full --list | awk '$2 != "change" { print $1 }' | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  full:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The part upgrade builds the commit of each release.
          fetch-depth: 0
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: .ci/full "$PART"
        env:
          PART: ${{ matrix.part }}
      - name: Keep the output of the tests
        if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: reports-${{ matrix.part }}
          path: modules/*/target/*-reports

  testcontainers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: JAVA_HOME=$(./evenkeel --java-home) mvn -B -ntp -Dquick -DskipUnitTests -Dkafka=testcontainers verify

  # These need Docker and the public images:
  #   compose         docker compose up, a reboot and a failover
  #   official-image  replication between two clusters from Elastic's image, which has all modules and ILM
  #   confluent       a round trip with Confluent's Java serializer and its registry
  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        part: [compose, official-image, confluent]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
      - run: sudo CONTAINER_ENGINE=docker JAVA_HOME="$JAVA_HOME" deploy/verify.sh "$PART"
        env:
          PART: ${{ matrix.part }}
