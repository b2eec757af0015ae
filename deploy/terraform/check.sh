#!/usr/bin/env bash
# Tests the modules with a mocked provider, and the example on moto. It needs no AWS account, and works in a copy.
#
#   PROVIDER_MIRROR  a folder made by 'terraform providers mirror'. Default: download the provider
#   EVENKEEL         the evenkeel program. Default: that of this checkout
#
# Exit codes: 0 passed, 1 failed, 3 a program is missing.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
evenkeel=${EVENKEEL:-$here/../../evenkeel}
if ! hash terraform jq python3 || ! python3 -m pip install -q --dry-run --no-index -r "$here/tests/requirements.txt"; then
  echo "Install Terraform 1.11 or later, jq, and moto: pip install -r $here/tests/requirements.txt" >&2
  exit 3
fi

work=$(mktemp -d)
moto=
trap '[ -z "$moto" ] || kill "$moto" || true; rm -rf "$work"' EXIT
log=$work/log

passed() { printf '%4d s  %s\n' "$SECONDS" "$*"; }
fail() { cat "$log" >&2; echo "FAILED: $*" >&2; exit 1; }
quietly() { "$@" >"$log" 2>&1 || fail "$*"; }
expect_output() { grep -q "$1" "$log" || fail "expected '$1'"; }
init() { quietly terraform init ${PROVIDER_MIRROR:+"-plugin-dir=$PROVIDER_MIRROR"}; }

# Nothing here may reach a real account, or the state of one.
isolate() {
  unset "${!AWS_@}" "${!TF_VAR_@}" "${!TF_CLI_ARGS@}" TF_DATA_DIR TF_WORKSPACE
  export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_EC2_METADATA_DISABLED=true
  export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_REGION=us-west-2
  export TF_IN_AUTOMATION=1 TF_INPUT=0 TF_CLI_ARGS=-no-color CHECKPOINT_DISABLE=1
  tar -C "$here" -c --exclude='.terraform*' modules \
    examples/two-regions/{main.tf,outputs.tf,variables.tf,versions.tf,terraform.tfvars.example} | tar -C "$work" -x
}

test_modules() {
  quietly terraform fmt -check -diff -recursive "$work"
  for module in "$work"/modules/*; do
    cd "$module"
    init
    quietly terraform test
    passed "${module##*/}: $(tail -1 "$log")"
  done
}

start_moto() {
  mkfifo "$work/url"
  python3 "$here/tests/run_moto.py" >"$work/url" &
  moto=$!
  read -r AWS_ENDPOINT_URL <"$work/url"
  export AWS_ENDPOINT_URL
}

# Evenkeel itself reads Route 53. It exits with 1 here, because no cluster runs.
expect_traffic_on() {
  "$evenkeel" check-config --config evenkeel.yaml --live --output json >live.json 2>"$log" || true
  cat live.json >>"$log"
  [ "$(jq -r '[.rehearsals[].record] | join(" ")' live.json)" = "$1 $1" ] || fail "both services must be on the $1"
}

test_first_apply() {
  cd "$work/examples/two-regions"
  cp terraform.tfvars.example terraform.tfvars
  echo 'not a certificate' >ca.pem
  python3 "$here/tests/account.py" prepare >account.auto.tfvars.json
  init
  quietly terraform apply -auto-approve -parallelism=30
  passed "$(grep 'Apply complete' "$log")"
  quietly terraform plan -detailed-exitcode -var bootstrap=false
  passed "a second plan changes nothing"

  terraform output -raw evenkeel_yaml >evenkeel.yaml
  quietly "$evenkeel" check-config --config evenkeel.yaml
  passed "$(tail -1 "$log")"
  # That file exists only on the machines.
  sed -i.bak '/"caCertificate"/d' evenkeel.yaml
  expect_traffic_on primary
  quietly python3 "$here/tests/rights.py" "$here/../../modules"
  passed "the roles allow exactly the calls in the source ($(paste -sd ' ' "$log"))"
}

test_apply_during_failover() {
  # These changes make Terraform write the health check and its records.
  echo 'resource "aws_route53_health_check" "switch" { tags = { Team = "search" } }' \
    >"$work/modules/dns-failover/tags_override.tf"
  jq '{services: (.services | map_values(.ttl = 30))}' account.auto.tfvars.json >ttl.auto.tfvars.json
  quietly terraform plan -out=saved.plan

  python3 "$here/tests/account.py" fail-over
  quietly terraform apply saved.plan
  expect_output 'health_check.switch.*Modifications complete'
  expect_traffic_on standby
  passed "a plan that was saved before a failover does not move traffic"

  quietly terraform apply -auto-approve
  expect_output 'search.example.test is on its standby'
  expect_output 'logs.example.test does not lead to'
  expect_traffic_on standby
  passed "an apply during a failover warns, and does not move traffic"
}

test_destroy() {
  ! terraform plan -destroy >"$log" 2>&1 || fail "destroy must be refused"
  expect_output 'prevent_destroy'
  sed -i.bak '/prevent_destroy = true/d' "$work"/modules/*/*.tf
  python3 "$here/tests/account.py" unprotect
  quietly terraform destroy -auto-approve -parallelism=30
  passed "destroy is refused. Without the protections: $(grep 'Destroy complete' "$log")"
}

isolate
test_modules
start_moto
test_first_apply
test_apply_during_failover
test_destroy
