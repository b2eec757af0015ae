# Sourced by check.sh and failover.sh. Copies the modules to $work, and hides any real AWS account.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
evenkeel=${EVENKEEL:-$here/../../evenkeel}
work=$(mktemp -d)
log=$work/log

# A script may replace this.
clean_up() { :; }
trap 'jobs -pr | xargs -r kill || true; clean_up || true; rm -rf "$work"' EXIT

passed() { printf '%4d s  %s\n' "$SECONDS" "$*"; }
fail() { cat "$log" >&2; echo "FAILED: $*" >&2; exit 1; }
quietly() { "$@" >"$log" 2>&1 || fail "$*"; }
expect_output() { grep -q "$1" "$log" || fail "expected '$1'"; }
init() { quietly terraform init ${PROVIDER_MIRROR:+"-plugin-dir=$PROVIDER_MIRROR"}; }
require() { hash "$@" || { echo "Install what is missing. .ci/terraform.sh does that." >&2; exit 3; }; }

unset "${!AWS_@}" "${!TF_VAR_@}" "${!TF_CLI_ARGS@}" TF_DATA_DIR TF_WORKSPACE
export AWS_CONFIG_FILE=/dev/null AWS_SHARED_CREDENTIALS_FILE=/dev/null AWS_EC2_METADATA_DISABLED=true
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_REGION=us-west-2 AWS_DEFAULT_REGION=us-west-2
export TF_IN_AUTOMATION=1 TF_INPUT=0 TF_CLI_ARGS=-no-color CHECKPOINT_DISABLE=1
tar -C "$here" -c --exclude='.terraform*' modules tests/lab/main.tf \
  examples/two-regions/{main.tf,outputs.tf,variables.tf,versions.tf,terraform.tfvars.example} | tar -C "$work" -x
