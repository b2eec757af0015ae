# Sourced by boot.sh. Each machine is a systemd container with its own network namespace. Names are those in $work/machines.
CLOUD=10.1.255.2

make_network() {
  mount -t tmpfs none /run
  # Debian 13 needs cgroup v2, which an older host mounts elsewhere.
  [ "$(stat -fc %T /sys/fs/cgroup)" = cgroup2fs ] || mount -t cgroup2 none /sys/fs/cgroup
  ip link add vpc type bridge
  # AWS, the two load balancers, and the metadata service.
  for address in $CLOUD/15 10.0.255.10/15 10.1.255.10/15 169.254.169.254/32; do ip address add "$address" dev vpc; done
  ip link set lo up
  ip link set vpc up
  mkdir -m 777 "$work/snapshots"
}

start_kafka() {
  local listener=KAFKA_LISTENER_NAME_IAM
  env KAFKA_NODE_ID=1 KAFKA_PROCESS_ROLES=broker,controller KAFKA_CONTROLLER_QUORUM_VOTERS=1@127.0.0.1:9093 \
    KAFKA_CONTROLLER_LISTENER_NAMES=CONTROLLER KAFKA_LISTENERS="PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093,IAM://$CLOUD:9098" \
    KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:9092,IAM://b-1.evenkeel.kafka.us-west-2.amazonaws.com:9098 \
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,IAM:SASL_SSL \
    ${listener}_SASL_ENABLED_MECHANISMS=AWS_MSK_IAM ${listener}_SSL_KEYSTORE_TYPE=PEM ${listener}_SSL_KEYSTORE_LOCATION="$work/aws-with-key.pem" \
    KAFKA_AUTHORIZER_CLASS_NAME=Msk KAFKA_AUTO_CREATE_TOPICS_ENABLE=false KAFKA_LOG_DIRS="$work/kafka" KAFKA_BROKER_SESSION_TIMEOUT_MS=120000 \
    KAFKA_{OFFSETS_TOPIC,TRANSACTION_STATE_LOG}_{REPLICATION_FACTOR,NUM_PARTITIONS}=1 KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=1 \
    "$java/bin/java" -Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "$work/stand-ins:$work/stand-ins/*" \
    -Djava.security.auth.login.config="$here/tests/boot/jaas.conf" Msk >"$work/kafka.log" 2>&1 &
}

boot() {
  local name directory link
  for name; do
    directory=$work/machines/$name link=v$RANDOM$RANDOM
    mkdir -p "$directory"/{disk,overlay,root}
    ip netns add "$name"
    ip link add "$link" up master vpc type veth peer name eth0 netns "$name"
    printf '%s\n' "address add $(cat "$directory/address")/15 dev eth0" 'link set eth0 up' 'link set lo up' \
      'route add 169.254.169.254 dev eth0' | ip -n "$name" -batch -
    ip netns exec "$name" nft -f "$directory/security-groups.nft"
    # shellcheck disable=SC2016 # The inner shell expands them.
    unshare --mount bash -ec '
      mkdir -p "/sys/fs/cgroup/evenkeel-boot/$0" && echo $$ >"/sys/fs/cgroup/evenkeel-boot/$0/cgroup.procs"
      mount -t overlay overlay -o "lowerdir=$2,upperdir=$1/disk,workdir=$1/overlay" "$1/root"
      exec env -i PATH="$PATH" SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 systemd-nspawn --directory="$1/root" --machine="$0" "${@:3}"' \
      "$name" "$directory" "$work/image:$cache/base" --boot --keep-unit --register=no --console=read-only --resolv-conf=off \
      --link-journal=no --network-namespace-path="/run/netns/$name" --bind-ro="$directory/seed:/var/lib/cloud/seed/nocloud" \
      --bind-ro="$java:/opt/java" --bind-ro="$work/stand-ins:/opt/stand-ins" --bind="$work/snapshots:/snapshots" \
      --capability=CAP_NET_ADMIN \
      >"$directory/console" 2>&1 </dev/null &
    echo $! >"$directory/pid"
  done
}

init_of() { pgrep -o -P "$(cat "$work/machines/$1/pid")"; }

# Through systemd, so that the command gets the environment of a service.
on() { nsenter -t "$(init_of "$1")" -a env -i /usr/bin/systemd-run --quiet --wait --pipe --collect --expand-environment=no -- "${@:2}"; }

cut_power() {
  local name
  for name; do
    kill -9 "$(init_of "$name")"
    tail --pid="$(cat "$work/machines/$name/pid")" -s 0.1 -f /dev/null
    rm "$work/machines/$name/pid"
    ip netns delete "$name"
    find "/sys/fs/cgroup/evenkeel-boot/$name" -depth -type d -delete
  done
}
