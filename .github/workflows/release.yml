name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  # The whole check can take longer than the six hours that one job may run.
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/full --list | awk '$2 != "nightly" { print $1 }' | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  # These jobs use the runner's JDK 25, and no cache that another workflow could have written.
  check:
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
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
      - run: .ci/release-check "$PART"
        env:
          PART: ${{ matrix.part }}
      - name: Keep the results and the logs
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release-check-${{ matrix.part }}
          include-hidden-files: true
          path: |
            .release-check
            modules/*/target/*-reports

  # The build runs the code of others, so it has no permission to publish or to sign.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: .ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: |
            target/release
            target/notes.md

  publish:
    needs: [check, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - uses: actions/attest-build-provenance@a2bbfa25375fe432b6a289bc6b6cd05ecd0c4c32 # v4.1.0
        with:
          subject-path: release/*
      - name: Publish the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sed -i "s|](docs/|]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/|g" notes.md
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --title "Evenkeel ${GITHUB_REF_NAME#v}" --notes-file notes.md
