#!/usr/bin/env bash
# Runs in a container that has systemd and the package. The unit must start with all its restrictions, and survive kill -9.
set -euxo pipefail
trap 'journalctl --no-pager -o cat -n 20 -u evenkeel-standalone' ERR
await() { timeout 120 bash -c "until $1; do sleep 1; done"; }

install --mode=640 --group=evenkeel /verify/standalone.yaml /etc/evenkeel/evenkeel.yaml
echo AWS_REGION=us-east-1 >>/etc/default/evenkeel
systemctl enable --now evenkeel-standalone
await 'evenkeel hold primary --reason survives'

systemctl kill --signal=KILL evenkeel-standalone
await '[ "$(systemctl show --value -p NRestarts evenkeel-standalone)" = 1 ]'
await 'evenkeel status | grep survives'
await 'evenkeel why primary'
if error=$(runuser -u nobody -- evenkeel status 2>&1); then exit 1; fi
[[ $error == *sudo* ]]

systemctl stop evenkeel-standalone
[ "$(systemctl show --value -p Result evenkeel-standalone)" = success ]
