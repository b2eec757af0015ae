#!/usr/bin/env bash
# Runs drills in labs with the default times, and draws docs/images/comparison.svg. Takes about 14 minutes. Needs Python 3.
# Usage: deploy/comparison/run.sh [dead] [old-data] [restart]    default: the first two
# The reports stay in deploy/comparison/target. The chart shows all that are there, so one drill can be repeated alone.
set -euo pipefail
cd "$(dirname "$0")/../.."
reports=deploy/comparison/target
mkdir -p "$reports"
[ $# -gt 0 ] || set -- dead old-data

# Each drill has a new lab, which is faster than the way back, and depends on no earlier drill.
measure() (
  local report=$reports/$1 drill
  ./evenkeel lab --background --real-times --size small || exit
  trap 'jobs -p | xargs -r kill 2>/dev/null || true; ./evenkeel lab stop' EXIT
  eval "$(./evenkeel lab env)"

  : >"$report.log"
  ./evenkeel drill run "deploy/comparison/$1.yaml" --compare plain.evenkeel.test --yes --wait 3m \
    --file "$report.html" --output json >"$report.new" 2>>"$report.log" &
  drill=$!
  tail -n +1 -f --pid=$drill "$report.log" &
  # All figures are known when the last client has read its writes back. The report then says ABORTED.
  while kill -0 $drill 2>/dev/null; do
    if grep -q '[0-9] s  read back: plain.evenkeel.test' "$report.log"; then
      kill $drill
      wait
      mv "$report.new" "$report.json"
      exit
    fi
    sleep 0.2
  done
  exit 1
)

failed=()
for fault; do
  echo "=== $fault, after $SECONDS s"
  measure "$fault" || failed+=("$fault")
  [ ! -e "$reports/$fault.json" ] || { python3 deploy/comparison/chart.py "$reports" >"$reports/chart.svg" &&
    cp "$reports/chart.svg" docs/images/comparison.svg; } || failed+=("the chart")
done
echo "The reports are in $reports. This took $SECONDS s"
[ "${#failed[@]}" = 0 ] || { echo "failed: ${failed[*]}" >&2 && exit 1; }
