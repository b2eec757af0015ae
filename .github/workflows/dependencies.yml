name: Dependencies

on:
  schedule:
    - cron: "17 5 * * *"
  pull_request:
    paths: ["**/pom.xml", "**/pyproject.toml"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: List what a release contains, and what the Python client installs
        run: |
          mvn -B -ntp -q -Dquick -Dmaven.test.skip=true -Dexec.skip=true -Prelease package
          python3 -m venv target/python
          target/python/bin/pip install -q './modules/client-python[async,elasticsearch,kafka]'
          target/python/bin/pip freeze --exclude evenkeel-client >target/requirements.txt
      - name: Fail if one of them has a known vulnerability
        uses: google/osv-scanner-action/osv-scanner-action@90b209d0ea55cea1da9fc0c4e65782cc6acb6e2e # v2.2.2
        with:
          scan-args: |-
            --lockfile=deploy/release/target/bom.json
            --lockfile=target/requirements.txt
