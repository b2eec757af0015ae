#!/usr/bin/env bash
# Images with the names that Dockerfile and docker-compose.yml use, for a machine that cannot pull them. They are made from
# Debian's packages and from the parts of the lab: stand-ins.sh DIRECTORY. Needs debootstrap, a JDK 25 and Maven.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
lib=$here/../../modules/lab/target/lib
elasticsearch=$here/../../modules/testkit/target/elasticsearch
work=$1
jdk=${JAVA_HOME:?must name a JDK 25}
mkdir -p "$work"

has() { podman image exists "$1"; }

if [ ! -d "$work/bookworm/etc" ]; then
  debootstrap --variant=minbase --include=curl,ca-certificates,prometheus,procps,python3-venv bookworm "$work/bookworm" >"$work/debootstrap.log"
  rm -rf "$work"/bookworm/{var/lib/apt/lists,var/cache/apt,usr/share/doc,usr/share/man,usr/share/locale}
fi
if ! has debian:bookworm-slim; then
  [ -d "$work/slim/etc" ] || debootstrap --variant=minbase bookworm "$work/slim" >>"$work/debootstrap.log"
  rm -rf "$work"/slim/{var/lib/apt/lists,var/cache/apt,usr/share/doc,usr/share/man,usr/share/locale}
  tar -C "$work/slim" -c . | podman import -q - docker.io/library/debian:bookworm-slim
fi

# One image with everything. The others only differ in what they start.
if ! has localhost/stand-in; then
  # The launcher builds the lab if it must.
  "$here/../../evenkeel" --version
  root=$work/bookworm
  mkdir -p "$root"/{opt/java,opt/maven,opt/lab,etc/kafka/docker,usr/share/elasticsearch}
  cp -aL "$jdk/." "$root/opt/java/"
  rm -f "$root/opt/java/lib/src.zip"
  cp -aL /usr/share/maven/. "$root/opt/maven/"
  # pip must trust what this machine trusts, such as a proxy.
  cp /etc/ssl/certs/ca-certificates.crt "$root/etc/ssl/certs/"
  chroot "$root" python3 -m venv /opt/python
  cp "$lib"/*.jar "$root/opt/lab/"
  "$jdk/bin/javac" -d "$root/opt/lab/classes" -cp "$lib/*" "$here/StandIn.java"
  (cd "$root/usr/share/elasticsearch" && "$jdk/bin/jar" -xf "$elasticsearch/elasticsearch.zip")
  mv "$root"/usr/share/elasticsearch/elasticsearch-*/* "$root/usr/share/elasticsearch/"
  plugin=$root/usr/share/elasticsearch/plugins/evenkeel-rest-root
  mkdir -p "$plugin"
  cp "$elasticsearch/evenkeel-lab-plugin.jar" "$plugin/"
  (cd "$plugin" && "$jdk/bin/jar" -xf evenkeel-lab-plugin.jar plugin-descriptor.properties)
  cp "$here/logback.xml" "$root/opt/lab/"
  install -m 755 "$here/elasticsearch" "$root/usr/local/bin/elasticsearch"
  chmod 755 "$root"/usr/share/elasticsearch/bin/*
  chown -R 1000:1000 "$root/usr/share/elasticsearch"
  printf '#!/bin/sh\nexec /opt/java/bin/java -Xmx256m -XX:+UseSerialGC -cp "/opt/lab/classes:/opt/lab/*" %s StandIn "$@"\n' \
    "-Dlogback.configurationFile=/opt/lab/logback.xml" >"$root/usr/local/bin/stand-in"
  printf '#!/bin/sh\nexec stand-in kafka\n' >"$root/etc/kafka/docker/run"
  chmod 755 "$root/usr/local/bin/stand-in" "$root/etc/kafka/docker/run"
  tar -C "$root" -c . | podman import -q --change 'ENV PATH=/opt/java/bin:/opt/maven/bin:/usr/local/bin:/usr/bin:/bin' \
    --change 'ENV JAVA_HOME=/opt/java' - localhost/stand-in
fi

image() { # name, instructions
  has "$1" || printf 'FROM localhost/stand-in\n%s\n' "$2" | podman build -q -t "$1" - >/dev/null
}
image docker.io/library/maven:3.9-eclipse-temurin-25 'CMD ["bash"]'
image docker.io/apache/kafka:4.2.2 'CMD ["/etc/kafka/docker/run"]'
image docker.io/confluentinc/cp-schema-registry:8.1.0 'CMD ["stand-in", "registry"]'
image docker.elastic.co/elasticsearch/elasticsearch:9.5.4 $'USER 1000\nENTRYPOINT ["elasticsearch"]'
image docker.io/prom/prometheus:v3.5.0 'ENTRYPOINT ["prometheus", "--storage.tsdb.path=/tmp/prometheus"]'
image "$(sed -n 's/^FROM //p' "$here/../examples/search-service/Dockerfile")" \
  'ENV PATH=/opt/python/bin:/usr/bin:/bin PIP_CERT=/etc/ssl/certs/ca-certificates.crt'
