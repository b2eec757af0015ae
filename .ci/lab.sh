#!/usr/bin/env bash
# One lab with the strategy that Terraform sets up. Clients of other makers use it: kcat reads and writes topics, and the AWS CLI
# lists what it finds. Then a drill fails over. At last, kill -9 of the lab must leave nothing behind.
set -euo pipefail
cd "$(dirname "$0")/.."

# Each lab process has this directory in its command line. Elasticsearch may run as another user, which must read it.
tmp=$(mktemp -d)
chmod 755 "$tmp"
export EVENKEEL_JAVA_OPTS=-Djava.io.tmpdir=$tmp EVENKEEL_LAB_LOGS=$PWD/modules/lab/target/lab-reports
processes() { grep -lsaFf - /proc/[0-9]*/cmdline <<<"$tmp" || true; }
directories() { find "$tmp" -mindepth 1 -maxdepth 1 -type d -name 'evenkeel-lab-*'; }

finish() {
  if [ $? != 0 ]; then
    tail -n 200 "$tmp"/evenkeel-lab-*.log >&2 || true
    echo "the logs are kept in $EVENKEEL_LAB_LOGS" >&2
    ./evenkeel lab stop || true
  fi
  rm -rf "$tmp"
}
trap finish EXIT

# Six nodes would starve two cores.
./evenkeel lab --background --size small --dns-strategy cloudwatch-alarm
eval "$(./evenkeel lab env)"
export AWS_ACCESS_KEY_ID=lab AWS_SECRET_ACCESS_KEY=lab AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1 AWS_PAGER=
aws() { command aws --endpoint-url "$EVENKEEL_AWS_ENDPOINT_URL" --output text "$@"; }

check() { # what, wanted text, command...
  local what=$1 wanted=$2 got
  shift 2
  got=$("$@" 2>&1) || { printf 'FAILED %s: %s\n' "$what" "$got" >&2; exit 1; }
  grep -q -- "$wanted" <<<"$got" || { printf 'FAILED %s: no "%s" in:\n%s\n' "$what" "$wanted" "$got" >&2; exit 1; }
  printf 'ok  %s\n' "$what"
}

check 'the dashboard' '"services"' \
  curl -fs --retry 60 --retry-delay 1 --retry-all-errors -H "Authorization: Bearer ${EVENKEEL_DASHBOARD_URL#*token=}" "${EVENKEEL_DASHBOARD_URL%/ui/*}/api/v1/status"
check 'lab status' 'the lab is running' ./evenkeel lab status
check 'a command calls the simulated AWS, whatever its shell has' accepted \
  env -u AWS_ACCESS_KEY_ID AWS_REGION=eu-west-1 ./evenkeel alerts send-test sns
# Exit code 1 only means that an alert from the start of the lab still fires.
check 'status' '^primary  *HEALTHY' sh -c './evenkeel status --all || [ $? = 1 ]'
# The clients send this request. A count of 1 would mean that the fallback alias has expired.
check 'the standby is readable' '"count":2' \
  curl -fs "$SEARCH_STANDBY_URL/evenkeel-readable-$SEARCH_SERVICE/_count?q=evenkeel_fallback:%22$SEARCH_SERVICE%22"
check 'a reason survives the C locale' größe env -u HOME LC_ALL=C sh -c \
  './evenkeel alerts silence standby --reason größe --for 1m >/dev/null && { ./evenkeel status || [ $? = 1 ]; }'
check 'kcat lists the topics' evenkeel.node-transitions.v1 kcat -L -b "$EVENKEEL_BOOTSTRAP_SERVERS"
check 'kcat reads transitions' primary/master-1 \
  kcat -C -q -e -b "$EVENKEEL_BOOTSTRAP_SERVERS" -t evenkeel.node-transitions.v1 -f '%k\n'
echo '42|{"name": "anchor"}' |
  kcat -P -K '|' -b "$EVENKEEL_BOOTSTRAP_SERVERS" -t evenkeel.writes.shop.products -X partitioner=murmur2_random
for url in "${EVENKEEL_PRIMARY_URLS%%,*}" "$EVENKEEL_STANDBY_URLS"; do
  check "a write of kcat reaches $url" anchor curl -fs --retry 60 --retry-delay 1 --retry-all-errors "$url/products/_doc/42"
done
check 'AWS CLI: groups' lab-data aws autoscaling describe-auto-scaling-groups
zone=$(aws route53 list-hosted-zones --query 'HostedZones[0].Id')
check 'AWS CLI: records' shop.evenkeel.test aws route53 list-resource-record-sets --hosted-zone-id "$zone"
# Evenkeel runs in the standby's Region.
check 'AWS CLI: topics' evenkeel-events aws --region us-west-2 sns list-topics
check 'AWS CLI: event buses' evenkeel aws --region us-west-2 events list-event-buses

# A drill ends with 0 only if it has passed.
./evenkeel drill run kill-primary --yes --wait 3m --file "$tmp/kill-primary.html"

# Broker, run, three agents, three Elasticsearch nodes with their launchers, and the lab itself.
check 'the lab has its processes' yes awk 'END { print (NR >= 12 ? "yes" : NR) }' <(processes)
# shellcheck disable=SC2046
check 'Elasticsearch is among them' cmdline grep -lsa org.elasticsearch $(processes) /dev/null
check 'the lab has one directory' '^1$' grep -c . <(directories)
kill -9 "$(./evenkeel lab status | sed -n 's/^the lab is running, pid //p')"
for _ in {1..15}; do
  sleep 1
  left=$(processes && directories)
  [ -n "$left" ] || break
done
check 'nothing is left 15 s after kill -9' '^left: $' echo "left: ${left//$'\n'/ }"
