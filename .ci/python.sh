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
# The tests mostly wait, so both versions run at the same time.
printf '%s\n' 8 9 | xargs -P 2 -I VERSION env "$client-VERSION/bin/pytest" -q -p no:cacheprovider
