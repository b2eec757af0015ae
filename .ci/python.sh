#!/usr/bin/env bash
# Format, types and tests of the Python client, with versions 8 and 9 of the official one.
# Also the tests of the programs that set up the machines. Needs .ci/install.sh.
set -euo pipefail
cd "$(dirname "$0")/../modules/client-python"
client=${HOME:?}/.cache/evenkeel/client

"$client-9/bin/ruff" format --check --config pyproject.toml . ../../deploy/{examples/search-service,terraform,terraform/stack}
"$client-9/bin/ruff" check --config pyproject.toml . ../../deploy/{examples/search-service,terraform,terraform/stack}
"$client-9/bin/mypy"
"$HOME/.cache/evenkeel/python/bin/python" -B -m unittest discover -s ../../deploy/terraform/tests
# The tests mostly wait, so both versions run at the same time. They share the two clients for OpenSearch between them.
"$client-8/bin/pytest" -q -p no:cacheprovider -k 'not opensearch-async' &
code=0
"$client-9/bin/pytest" -q -p no:cacheprovider -k 'not opensearch-blocking' || code=$?
wait $! && exit $code
