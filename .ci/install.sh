# Sourced by the other scripts: goes to the root of the checkout, installs the programs that the tests need, and defines
# the commands that the scripts share.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

step() { # title, command...
  local began=$SECONDS code=0
  printf '\n=== %s\n' "$1"
  "${@:2}" || code=$?
  printf '=== %s: %s after %d s\n' "$1" "$([ $code = 0 ] && echo passed || echo FAILED)" $((SECONDS - began))
  return $code
}

# On JDK 25, Maven needs no new process for each compilation.
# Kafka is a process even if Docker runs, so that the tests are the same on every machine.
maven() {
  local start=$EPOCHSECONDS
  JAVA_HOME=$(./evenkeel --java-home) mvn -B -ntp -Dkafka=embedded "$@" && python3 .ci/tests_ran.py "$start" "$@"
}

. .ci/system.sh
need mvn maven
need setpriv util-linux
need kcat kcat
need shellcheck shellcheck
# .ci/run does not wait for what only the full tests need.
is_full() { [ -n "${EVENKEEL_FULL_TESTS:-}" ]; }
# OpenSearch 2 does not run on JDK 25.
! is_full || [[ $(update-alternatives --list java 2>/dev/null) == *-17-* ]] || missing+=(openjdk-17-jre-headless)
! is_full || compgen -G '/usr/lib/*/rsyslog/omkafka.so' >/dev/null || missing+=(rsyslog-kafka)
! is_full || compgen -G '/usr/lib/*/rsyslog/omelasticsearch.so' >/dev/null || missing+=(rsyslog-elasticsearch)
need haproxy haproxy
need nginx nginx-light
need nft nftables
need ss iproute2
if grep -qs '^ID=ubuntu' /etc/os-release; then
  # Ubuntu 24.04 has these two only as snaps. GitHub's runners bring their own.
  command -v chromium >/dev/null || as_root snap install chromium
  ! is_full || command -v aws >/dev/null || as_root snap install --classic aws-cli
else
  need chromium chromium
  ! is_full || need aws awscli
fi
need curl curl
! is_full || need jq jq
need openssl openssl
python3 -c 'import ensurepip' 2>/dev/null || missing+=(python3-venv)
install_missing

# Confluent's own client for OtherTeamsClientIT, botocore for ManagedDomainClientIT, and boto3 for the machines' programs.
python=${HOME:?}/.cache/evenkeel/python
[ -x "$python/bin/pip" ] || python3 -m venv "$python"
"$python/bin/pip" install -q 'confluent-kafka[avro,schemaregistry]==2.16.2' {boto3,botocore}==1.45.8 zizmor==1.33.1
audit_workflows() { "$HOME/.cache/evenkeel/python/bin/zizmor" --quiet --offline --strict-collection .github/dependabot.yml .github/workflows/*; }

# For DashboardClientIT and NginxClientIT. Playwright drives Debian's Chromium, and downloads no browser.
python=$HOME/.cache/evenkeel/browser
[ -x "$python/bin/pip" ] || python3 -m venv "$python"
"$python/bin/pip" install -q playwright==1.66.1 axe-playwright-python==0.1.8 schemathesis==4.32.5

# Our Python client, with each major version of the official one.
for version in 8.19.3 9.6.2; do
  python=$HOME/.cache/evenkeel/client-${version%%.*}
  [ -x "$python/bin/pip" ] || python3 -m venv "$python"
  "$python/bin/pip" install -q -e './modules/client-python[async,aws,kafka,opensearch,test]' "elasticsearch==$version" \
    opensearch-py==3.2.0 botocore==1.45.8 -r deploy/examples/search-service/requirements.txt
done

# The class path of a Spring Boot application with our Java client, for each major version of Boot.
for version in 3.5.16 4.2.1; do
  ! is_full || maven -q -Dquick -f modules/client/src/test/spring-boot validate "-Dboot=$version" \
    "-Dmdep.outputFile=$HOME/.cache/evenkeel/spring-boot-${version%%.*}.classpath"
done
