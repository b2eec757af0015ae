#!/usr/bin/env bash
# Tries packages, image, Compose file and Testcontainers for real, and prints a line for each point. About 20 minutes.
#   deploy/verify.sh [packages] [image] [compose] [testcontainers]    without arguments, it tries these parts
#   deploy/verify.sh [confluent] [official-image]    need Docker and the internet. The workflow "Full tests" runs them
# All parts need Debian or Ubuntu, a JDK 25 and Maven. A release must pass the first one, which calls sudo where it needs root.
# Run the others as root. They first check their tools, and say what to set up. They use podman, but compose uses Docker
# if CONTAINER_ENGINE=docker, and then restarts its daemon. With podman, compose and testcontainers need the part image.
# If images cannot be pulled, verify/stand-ins.sh makes replacements. EVENKEEL_VERIFY_DIRECTORY keeps files between runs.
# Exit codes: 0 passed, 1 failed, 2 not root or an unknown part, 3 a tool is missing or does not work.
# shellcheck disable=SC2317 # Functions are called by point.
set -euo pipefail
case "${1:-}" in -h | --help) sed -n '2,9s/^# //p' "$0" && exit ;; esac
parts=${*:-packages image compose testcontainers}
for part in $parts; do
  [[ $part =~ ^(packages|image|compose|testcontainers|confluent|official-image)$ ]] ||
    { echo "There is no part '$part'. See: $0 --help" >&2 && exit 2; }
done
engine=${CONTAINER_ENGINE:-podman}
[[ ! $parts =~ confluent|official-image ]] || engine=docker
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $parts == packages || $EUID == 0 ]] || { echo "Run this as root, or run only: $0 packages" >&2 && exit 2; }
JAVA_HOME=$(./evenkeel --java-home)
export JAVA_HOME
. .ci/system.sh
need_debootstrap
need pip3 python3-pip
need systemd-nspawn systemd-container
install_missing
work=${EVENKEEL_VERIFY_DIRECTORY:-$HOME/.cache/evenkeel/verify}
target=target/release
failed=0
mkdir -p "$work"

point() { # what, command...: runs the command, prints ok or FAILED with the end of its output
  local what=$1 begin=$SECONDS
  shift
  if "$@" >"$work/log" 2>&1; then
    printf 'ok      %s (%d s)\n' "$what" $((SECONDS - begin))
  else
    printf 'FAILED  %s\n' "$what"
    tail -n 5 "$work/log" | sed 's/^/        /'
    failed=1
  fi
}
within() { # seconds, command...: repeats the command until it succeeds
  local end=$((SECONDS + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || return 1
    sleep 1
  done
}

same_again() {
  cp "$target/SHA256SUMS" "$work/" && .ci/release && diff "$target/SHA256SUMS" "$work/SHA256SUMS"
}
install_without_java() {
  [ -d "$work/slim/etc" ] || as_root debootstrap --variant=minbase bookworm "$work/slim"
  as_root rm -rf "$work/bare"
  as_root cp -a "$work/slim" "$work/bare"
  as_root cp "$target"/evenkeel_*.deb "$work/bare/tmp/evenkeel.deb"
  in_bare 'dpkg -i /tmp/evenkeel.deb && ! command -v java && evenkeel --version && id evenkeel'
}
in_bare() { as_root unshare -m bash -c 'mount -t proc proc "$0/proc" && chroot "$0" bash -c "$1"' "$work/bare" "$1"; }
# systemd.run makes the script the only job of the boot. The container then exits with the script's exit code.
run_unit() {
  in_bare 'apt-get update -q && apt-get install -qy --no-install-recommends systemd dbus' &&
    as_root timeout 6m systemd-nspawn --quiet --directory="$work/bare" --boot --register=no --keep-unit --private-network \
      --console=read-only --link-journal=no --bind-ro="$PWD/deploy/verify:/verify" -- systemd.run=/verify/systemd-unit.sh
}
packages() {
  point 'the files of a release are built' .ci/release
  point 'a second build makes the same files' same_again
  point 'the Debian package runs on a fresh system without Java' install_without_java
  point 'its commands use the class cache' in_bare 'EVENKEEL_JAVA_OPTS=-XX:AOTMode=on evenkeel --version'
  point 'an ordinary user can replicate without a configuration' in_bare \
    'runuser -u nobody -- evenkeel replicate http://127.0.0.1:1 http://127.0.0.1:2 --index a --once 2>&1 | grep "Connection refused"'
  point 'systemd runs evenkeel standalone, which keeps a hold after kill -9' run_unit
  point 'it leaves nothing behind' in_bare 'dpkg --purge evenkeel && [ ! -e /usr/lib/evenkeel ]'
}

# Root runs Maven here and in the build, so .m2 has the same path in both.
build_stage() { podman build -q --format docker -v "$HOME/.m2:$HOME/.m2" --network host -f deploy/Dockerfile "$@" .; }
build_image() { build_stage --target aws -t evenkeel-aws && build_stage -t evenkeel; }
starts() { timeout 3 podman run --rm --read-only --tmpfs /tmp:exec --network host evenkeel --version; }
ordinary_user() { [ "$(podman run --rm --read-only --network host --entrypoint id evenkeel -u 2>/dev/null)" = 10001 ]; }
# The commands of docs/operate/standalone.md.
start_standalone() {
  podman run --detach --replace --name evenkeel-verify --read-only --tmpfs /tmp:exec --network none --env AWS_REGION=us-east-1 \
    --volume evenkeel-verify:/var/lib/evenkeel --volume "$PWD/deploy/verify/standalone.yaml:/etc/evenkeel/evenkeel.yaml:ro" \
    evenkeel standalone
}
# The exit code of status is 1, because the configured cluster does not exist.
has_hold() { { podman exec evenkeel-verify evenkeel status || true; } | grep survives; }
standalone_keeps_hold() {
  start_standalone && within 120 podman exec evenkeel-verify evenkeel hold primary --reason survives &&
    podman kill evenkeel-verify && start_standalone && within 120 has_hold &&
    within 60 podman exec evenkeel-verify evenkeel why primary && podman exec evenkeel-verify healthy
}
image() {
  point 'the image is built' build_image
  point 'it starts within 3 s on a read-only file system' starts
  point 'it runs as an ordinary user' ordinary_user
  point 'it runs evenkeel standalone, and a new container keeps the hold in the volume' standalone_keeps_hold
  podman volume rm --force evenkeel-verify >/dev/null
}

services='run arm dashboard agent-a agent-b agent-c writer aws kafka schema-registry elasticsearch-primary elasticsearch-standby canary example prometheus'
stack() { if [ "$engine" = docker ]; then docker compose "$@"; else podman-compose "$@"; fi; }
build_example() { podman build -q --network host -f deploy/examples/search-service/Dockerfile -t evenkeel-example .; }
# shellcheck disable=SC2086
up() { stack up -d $services; }
down() { stack down -t 3 >/dev/null 2>&1 || true; }
# What a reboot does to the containers. With podman, the unit podman-restart runs the second command.
restart_engine() {
  if [ "$engine" = docker ]; then
    systemctl restart docker
  else
    podman stop --time 3 --filter label=com.docker.compose.project=evenkeel && podman start --all --filter restart-policy=always
  fi
}
ready() { stack exec -T run evenkeel status --failover; }
put() { curl -fsS -m 20 -X PUT --json "{\"name\": \"$1\"}" "http://127.0.0.1:8000/products/$1"; }
has() { curl -fsS "http://127.0.0.1:$1/products/_doc/$2"; }
writes_to_both() { within 60 put "$1" && within 60 has 9200 "$1" && within 60 has 9201 "$1"; }
survives_reboot() { restart_engine && within 600 writes_to_both chain && within 600 ready; }
finds() { curl -fsS "http://127.0.0.1:8000/products?q=$1" | grep "$1"; }
# Otherwise a failover depends on how long Java has cached the name.
keeps_name() { stack exec -T agent-a getent hosts elasticsearch-primary; }
falls_back() {
  within 90 curl -fsS http://127.0.0.1:9201/evenkeel-readable-shop/_count && within 30 finds anchor &&
    stack kill elasticsearch-primary && finds anchor | grep standby
}
writes_in_outage() { put buoy && within 60 finds buoy; }
has_moved() { stack logs aws 2>&1 | grep 'is now elasticsearch-standby'; }
dashboard() { curl -fsS -H 'Authorization: Bearer only-for-trying-evenkeel' http://127.0.0.1:9467/api/v1/status | grep -q shop; }
scraped() { [ "$(curl -fsS 'http://127.0.0.1:9090/api/v1/query?query=sum(up)' | grep -o '"5"')" = '"5"' ]; }
start_stack() {
  trap down EXIT
  # Docker builds the images itself, as it does for a user.
  [ "$engine" = docker ] || point 'the image of the example is built' build_example
  point 'docker-compose.yml starts' up
  point 'both clusters are healthy, and shop could fail over' within 600 ready
}
compose() {
  start_stack
  point 'the dashboard knows the service' within 60 dashboard
  point 'the health check of the container passes' stack exec -T run healthy
  point 'Prometheus reads run, the writer and three agents' within 30 scraped
  point 'the writer applies a write of the example to both clusters' writes_to_both anchor
  point 'everything works again after a reboot' survives_reboot
  point 'the primary is killed, and the next search of the example works' falls_back
  point 'the name of the dead primary still has an address' keeps_name
  point 'a write during the outage is found' writes_in_outage
  point 'shop leads to the standby' within 90 has_moved
  down
}

# The console tools in Confluent's image use KafkaAvroSerializer and KafkaAvroDeserializer.
avro_console() { # consumer or producer, topic, arguments...
  stack exec -T -e SCHEMA_REGISTRY_LOG4J_OPTS=-Dlog4j2.level=off schema-registry "kafka-avro-console-$1" \
    --bootstrap-server kafka:29092 --topic "evenkeel.$2.v1" --property schema.registry.url=http://schema-registry:8081 "${@:3}"
}
confluent_reads() { avro_console consumer "$1" --from-beginning --isolation-level read_committed --max-messages "$2" --timeout-ms 60000; }
confluent_reads_transition() { confluent_reads cluster-transitions 2 | grep '"to":"HEALTHY"'; }
# Evenkeel counts the results of an unknown vantage point by its name, so the name proves that it has decoded the record.
confluent_publishes() {
  local schema result
  schema=$(curl -fsS http://127.0.0.1:8081/subjects/evenkeel.probe-results.v1-io.evenkeel.events.avro.ProbeResult/versions/latest) &&
    result=$(confluent_reads probe-results 2000 | grep '"subject":"CLUSTER"' | tail -n 1 | jq -ec '.source.vantage = "confluent"') &&
    avro_console producer probe-results --property "value.schema.id=$(jq .id <<<"$schema")" --property auto.register=false \
      --property auto.register.schemas=false \
      --property value.subject.name.strategy=io.confluent.kafka.serializers.subject.TopicRecordNameStrategy \
      --property parse.key=true --property 'key.separator=|' \
      --property key.serializer=org.apache.kafka.common.serialization.StringSerializer <<<"$(jq -r .cluster <<<"$result")|$result" &&
    within 60 counts_stranger
}
counts_stranger() { curl -fsS http://127.0.0.1:9464/metrics | grep 'evenkeel_health_strangers_total.*vantage="confluent"'; }
confluent() {
  start_stack
  point "Confluent's deserializer reads a transition" confluent_reads_transition
  point "it reads a probe result, Confluent's serializer publishes it again, and Evenkeel reads that" confluent_publishes
  down
}

official-image() {
  trap down EXIT
  point "two clusters start from Elastic's image" stack up -d elasticsearch-primary elasticsearch-standby
  point 'replication copies what needs the modules that our test build lacks' \
    deploy/verify/replicate-modules.sh http://127.0.0.1:9200 http://127.0.0.1:9201
  point 'a real ILM policy runs only in the primary' \
    deploy/verify/replicate-lifecycle.sh http://127.0.0.1:9200 http://127.0.0.1:9201
  down
}

tagged() { # JUnit tags, -Dkafka=...
  rm -f modules/*/target/failsafe-reports/failsafe-summary.xml
  podman system service --time 0 "unix://$work/podman.sock" &
  local service=$! result=0
  DOCKER_HOST=unix://$work/podman.sock TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1 \
    mvn -B -ntp -T1 -Dquick -Pslow -Dslow.forks=1 -Dgroups="$1" \
    -Devenkeel.image=localhost/evenkeel "$2" verify || result=$?
  kill "$service"
  return "$result"
}
testcontainers() {
  point 'integration tests and the image pass with Kafka from Testcontainers' \
    tagged 'on-testcontainers | image' -Dkafka=testcontainers
  point 'the same tests pass with Kafka as a process' tagged on-testcontainers -Dkafka=embedded
}

require() { # what is wrong and what to do, command...
  "${@:2}" >"$work/log" 2>&1 || { tail -n 3 "$work/log" && echo "$1" && exit 3; } >&2
}
has_compose() { [ "$(podman-compose version | sed -n 's/^podman-compose version:* //p' | { echo 1.6 && cat; } | sort -V | head -1)" = 1.6 ]; }
# With the host's own programs, because no image may be there yet.
starts_container() {
  mkdir -p "$work/empty/usr" && for directory in bin lib lib64; do ln -sfn "usr/$directory" "$work/empty/$directory"; done
  timeout 1m podman run --rm -v /usr:/usr:ro --rootfs "$@" "$work/empty" /usr/bin/true
}
check_tools() {
  require 'Install podman: apt-get install podman' command -v podman
  require 'podman starts no container. If crun refuses your cgroups or limits, install runc, and write this to /etc/containers/containers.conf:
  [engine]
  runtime = "runc"
  cgroup_manager = "cgroupfs"
  events_logger = "file"
  [containers]
  default_ulimits = ["nofile=4096:4096", "nproc=8192:8192"]' starts_container --network host
  [[ $parts == *compose* ]] || return 0
  require 'Containers get no network. Install it: apt-get install netavark aardvark-dns iptables' starts_container --network podman
  require 'Install podman-compose 1.6 or later: pipx install podman-compose' command -v podman-compose
  require 'podman-compose is older than 1.6. Install a new one: pipx install podman-compose' has_compose
}

if [[ $parts != packages && $engine == docker ]]; then
  require 'Install Docker with Compose, and start its daemon' docker compose ls
elif [[ $parts != packages ]] && check_tools && ! podman pull -q docker.io/apache/kafka:4.2.2 >/dev/null 2>&1; then
  echo 'Images cannot be pulled, so stand-ins are made. The first time takes about 5 minutes.'
  deploy/verify/stand-ins.sh "$work" >"$work/log" 2>&1 || { tail "$work/log"; exit 1; }
  stand_ins=1
fi
for part in $parts; do
  "$part"
done

cat <<END

Not tried here:
  AWS itself. Route 53 is simulated.
  Grafana. MetricNamesTest checks that its dashboard uses metrics that Evenkeel exports.
END
if [ -n "${stand_ins:-}" ]; then
  echo "  The images of Apache, Confluent, Elastic, Prometheus and Python: they cannot be pulled, and were replaced by our own."
fi
exit $failed
