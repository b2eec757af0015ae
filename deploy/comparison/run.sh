#!/usr/bin/env bash
# Runs four drills in a lab with the default times, and draws docs/images/comparison.svg. Takes about 35 minutes. Needs Python 3.
# Usage: deploy/comparison/run.sh [FOLDER FOR THE REPORTS]
set -euo pipefail
reports=$(realpath "${1:-$(mktemp -d)}")
cd "$(dirname "$0")/../.."

./evenkeel lab --background --real-times
trap './evenkeel lab stop' EXIT
eval "$(./evenkeel lab env)"

for fault in dead hanging restart old-data; do
  ./evenkeel drill run "deploy/comparison/$fault.yaml" --compare plain.evenkeel.test --yes --wait 10m \
    --file "$reports/$fault.html" --output json >"$reports/$fault.json"
done
python3 deploy/comparison/chart.py "$reports" >docs/images/comparison.svg
echo "The reports are in $reports"
