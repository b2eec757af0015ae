#!/usr/bin/env bash
# Replicates an index that needs the modules which Elastic's test distribution lacks: analysis-common, ingest-common,
# Painless, reindex and parent-join. Both clusters must be empty and without security.
#   replicate-modules.sh PRIMARY_URL STANDBY_URL
set -euo pipefail
cd "$(dirname "$0")/../.."
primary=$1 standby=$2

call() { curl --fail-with-body -sS -X "$1" "$2" --json "$3" && echo; } # method, URL, body
replicate() { ./evenkeel replicate "$primary" "$standby" --index shop-items --once; }
expect_in_standby() { # count, query
  local found
  found=$(call POST "$standby/shop-items/_count" "{\"query\": $2}" | jq .count)
  [ "$found" = "$1" ] || { echo "The standby has $found documents for $2, but must have $1." >&2 && exit 1; }
}

for url in "$primary" "$standby"; do
  curl -fs --retry 180 --retry-delay 1 --retry-all-errors "$url/_cluster/health?wait_for_status=yellow"
done
call PUT "$primary/_ingest/pipeline/shop-passes" '{"processors": [{"script": {"source": "ctx.passes = (ctx.passes ?: 0) + 1"}}]}'
call PUT "$primary/shop-items" '{
  "settings": {"number_of_replicas": 0, "default_pipeline": "shop-passes", "analysis": {
    "filter": {"boats": {"type": "synonym", "synonyms": ["boat, ship"]}},
    "analyzer": {"names": {"tokenizer": "standard", "filter": ["lowercase", "boats", "porter_stem"]}}}},
  "mappings": {"properties": {"name": {"type": "text", "analyzer": "names"}, "price": {"type": "long"},
    "passes": {"type": "long"}, "family": {"type": "join", "relations": {"brand": "item"}}}}}'
call PUT "$primary/shop-items/_doc/b" '{"name": "harbor", "family": "brand"}'
for id in 1 2 3; do
  call PUT "$primary/shop-items/_doc/$id?routing=b&refresh=true" \
    '{"name": "sailing boats, a ship", "price": '$id', "family": {"name": "item", "parent": "b"}}'
done
replicate
call POST "$primary/shop-items/_update_by_query?refresh=true&pipeline=_none" \
  '{"query": {"term": {"price": 1}}, "script": {"source": "ctx._source.price = 10"}}'
call POST "$primary/shop-items/_delete_by_query?refresh=true" '{"query": {"term": {"price": 2}}}'
replicate

./evenkeel compare "$primary" "$standby" --index shop-items --full
expect_in_standby 2 '{"match": {"name": "sail"}}'
expect_in_standby 1 '{"term": {"price": 10}}'
expect_in_standby 1 '{"has_child": {"type": "item", "query": {"match_all": {}}}}'
# The pipeline must not run again in the standby.
expect_in_standby 3 '{"term": {"passes": 1}}'
