#!/usr/bin/env bash
# Installs Terraform, its AWS provider (1.3 GiB) and moto. Then tests the modules on moto and in the lab.
. "$(dirname "$0")/install.sh"

missing=()
need jq jq
need dig bind9-dnsutils
[ "${#missing[@]}" -eq 0 ] || apt_install "${missing[@]}"

python=$HOME/.cache/evenkeel/moto
[ -x "$python/bin/pip" ] || python3 -m venv "$python"
"$python/bin/pip" install -q -r deploy/terraform/tests/requirements.txt
export PATH=$python/bin:$PATH

# Without micromamba, the scripts use the installed Terraform, which downloads the provider.
if command -v micromamba >/dev/null; then
  terraform=$HOME/.cache/evenkeel/terraform
  [ -x "$terraform/bin/terraform" ] ||
    micromamba create -qy -p "$terraform" -c conda-forge terraform=1.15.5 terraform-provider-aws=6.46.0
  export PATH=$terraform/bin:$PATH PROVIDER_MIRROR=$terraform/plugins TF_CLI_CONFIG_FILE=/dev/null
fi

deploy/terraform/check.sh
deploy/terraform/failover.sh
