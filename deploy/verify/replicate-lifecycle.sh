#!/usr/bin/env bash
# Checks replication against a real ILM policy, which Elastic's test distribution lacks: the policy rolls over and
# expires only in the primary, the standby follows, and it has all that it needs to switch the policy on.
# Both clusters must be without security.
#   replicate-lifecycle.sh PRIMARY_URL STANDBY_URL
set -euo pipefail
cd "$(dirname "$0")/../.."
primary=$1 standby=$2

call() { curl --fail-with-body -sS -X "$1" "$2" --json "$3" && echo; } # method, URL, body
replicate() { ./evenkeel replicate "$primary" "$standby" --index 'ilm-*' --keep-deleted 1d --once; }
expect() { # URL, filter of jq that must become true
  for _ in {1..120}; do
    if curl -sS "$1" | jq -e "$2" >/dev/null; then return; fi
    sleep 1
  done
  echo "$1 does not satisfy $2: $(curl -sS "$1")" >&2 && exit 1
}
define_policy() { # URL, age at which an index is deleted
  call PUT "$1/_ilm/policy/ilm-logs" '{"policy": {"phases": {"hot": {"actions": {"rollover": {"max_docs": 1}}},
    "delete": {"min_age": "'"$2"'", "actions": {"delete": {}}}}}}'
}

for url in "$primary" "$standby"; do
  call PUT "$url/_cluster/settings" '{"persistent": {"indices.lifecycle.poll_interval": "1s"}}'
  define_policy "$url" 1d
done
call PUT "$primary/_index_template/ilm-logs" '{"index_patterns": ["ilm-logs-*"], "template": {"settings":
  {"number_of_replicas": 0, "lifecycle": {"name": "ilm-logs", "rollover_alias": "ilm-logs"}}}}'
call PUT "$primary/ilm-logs-000001" '{"aliases": {"ilm-logs": {"is_write_index": true}}}'
call POST "$primary/ilm-logs/_doc?refresh=true" '{"message": "first"}'
expect "$primary/_alias/ilm-logs" 'has("ilm-logs-000002")'
replicate

./evenkeel compare "$primary" "$standby" --index 'ilm-*' --full
expect "$standby/ilm-logs/_ilm/explain" '[.indices[].managed] == [false, false]'
expect "$standby/_index_template/ilm-logs" '.index_templates[0].index_template.template.settings.index.lifecycle.name == "ilm-logs"'
expect "$standby/evenkeel-replication/_source/lifecycles" '.indices["ilm-logs-000002"].policy == "ilm-logs"'

# A policy that somebody attaches to a copy is removed.
call PUT "$standby/ilm-logs-000002/_settings" '{"lifecycle.name": "ilm-logs"}'
replicate
expect "$standby/ilm-logs/_ilm/explain" '[.indices[].managed] == [false, false]'

define_policy "$primary" 0s
expect "$primary/_alias/ilm-logs" 'keys == ["ilm-logs-000002"]'
replicate
expect "$standby/_alias/ilm-logs" 'keys == ["ilm-logs-000002"]'
expect "$standby/evenkeel-retired-ilm-logs-000001-*/_count?expand_wildcards=all" '.count == 1'
