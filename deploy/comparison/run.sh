#!/usr/bin/env bash
# Measures the recovery times of the README, each in a new lab, and prints them as a table. Needs root, HAProxy and Python 3.
# Usage: deploy/comparison/run.sh fast|default RUNS [kill] [hang] [incomplete]    default: all three faults
# The results stay in deploy/comparison/target. The table and docs/images/comparison.svg show all that are there.
set -euo pipefail
cd "$(dirname "$0")/../.."
[[ ${1:-} =~ ^(fast|default)$ && ${2:-} =~ ^[0-9]+$ ]] || { sed -n 's/^# Usage/Usage/p' deploy/comparison/run.sh >&2 && exit 2; }
times=$1 runs=$2 options=() failed=()
[ "$times" = default ] || options=(--fast)
shift 2
[ $# -gt 0 ] || set -- kill hang incomplete
results=deploy/comparison/target
mkdir -p "$results"

for ((run = 1; run <= runs; run++)); do
  for fault; do
    echo "=== $fault, run $run, after $SECONDS s"
    result=$results/$times-$fault-$EPOCHSECONDS
    if ./evenkeel lab measure "$fault" "${options[@]}" >"$result.new"; then
      mv "$result.new" "$result.json"
    else
      failed+=("$fault")
    fi
  done
done
python3 deploy/comparison/report.py "$results" docs/images/comparison.svg
echo "The results are in $results. This took $SECONDS s"
[ "${#failed[@]}" = 0 ] || { echo "failed: ${failed[*]}" >&2 && exit 1; }
