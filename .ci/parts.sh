# Sourced by .ci/run, .ci/release-check and .ci/full: all parts of the tests, and when each one runs.
# "set -e" has no effect inside a part, so its commands are joined with &&.

. "$(dirname "${BASH_SOURCE[0]}")/lint.sh"

names=()
declare -A tiers purposes commands
part() { # tier, name, what it covers, command
  names+=("$2")
  tiers[$2]=$1 purposes[$2]=$3 commands[$2]=$4
}

# Each change. The first part builds the jars that all later parts test.
part change verify 'the build with lint, the tests of mvn verify, and the slow unit tests' 'verify'
part change lint 'the linters and type checkers on new shell, Python, JavaScript and Lua files' 'lint'
part change workflow-audit 'zizmor on the workflows of GitHub' 'audit_workflows'
part change asyncapi "schemas/asyncapi.yaml, with AsyncAPI's own parser" 'asyncapi'
part change seeds 'the rules against the simulations that find each broken part, and 24 short ones' 'simulate_tagged seeds -Dhours=0.5'
part change python 'the Python client' '.ci/python.sh'
part change slow 'the safety of replication and of the queue, drills, killed processes, other clients, and two failovers in the lab' "tagged 'slow & !long'"

# Each release, and every night.
part release linters 'actionlint on the workflows, and promtool on the alert rules' 'workflows && prometheus'
part release site 'the docs as a site, in the strict mode of MkDocs' '.ci/site'
part release seeds-longer 'the rules against 2 simulated hours per seed' "simulate_tagged 'seeds & !slow' -Dhours=2"
part release components 'a secured registry, a slow broker, and the limits of single modules' 'tagged components'
part release subscribers 'an outside agent, and four Kafka clients on all public topics' 'kafka_clients && tagged subscribers'
part release apicurio 'the pipeline and the same clients, with Apicurio as the registry' 'kafka_clients && on_apicurio tagged on-apicurio'
part release lab 'one lab with kcat, the AWS CLI and a drill' '.ci/lab.sh'
part release interfaces 'the dashboard in a browser, watch, and applications in Python and Spring Boot' 'tagged interfaces'
part release replication 'all kinds of documents and indices, random faults, and rewinds by real writers' 'tagged replication'
part release seeding 'copies that start from a snapshot, with crashes, promotions and broken repositories' 'tagged seeding'
part release logs 'data streams on OpenSearch through rollovers, kills and rewinds' 'tagged logs -Dengine=opensearch-3'
part release verdict 'each verdict on the standby against what a client finds, on Elasticsearch and on the whole OpenSearch' 'tagged verdict && on_whole_opensearch tagged verdict'
part release engines 'each request of the probes and gates, and rejected writes, on every engine' 'tagged engines && on_whole_opensearch tagged engines'
part release knn 'replication of the vectors of the k-NN plugin of OpenSearch' 'on_whole_opensearch tagged knn'
part release queue '20 kills of the writer, comparisons, repairs and restores' 'tagged queue'
part release lab-failover 'failovers, a hold, a switch, a killed pipeline, and a failback' 'with_resets tagged lab-failover'
part release lab-regions 'the loss of a node, a Region, Evenkeel and Kafka, and a drill' 'tagged lab-regions'
part release protect 'evenkeel prepare, docs/start/protect.md and the move to three hosts, on both secured engines' 'tagged protect'
part release standalone 'one process with kills, a cut network, and a damaged or empty data directory; needs root' 'tagged standalone'
part release three-brokers 'Kafka as on MSK: a zone or the registry is lost while the primary dies' 'on_msk tagged three-brokers'
part release terraform 'the Terraform modules on moto' '.ci/terraform.sh check'
part release upgrade 'from each released version to this code and back, during an incident' 'upgrade'
# These two are last, because they build the files of a release.
part release installed 'the archive and both clients, installed as the docs say, through a failover' '.ci/release && tagged installed'
part release packages 'the archive and the Debian package; needs root' 'deploy/verify.sh packages'

# Every night.
part nightly seeds-longest 'the rules against 12 simulated hours per seed' "simulate_tagged 'seeds & !slow' -Dhours=12"
part nightly simulator 'the simulator itself: it must find each part that is broken on purpose' 'in_parallel simulate_tagged simulator'
part nightly fuzz 'random input for the decoders of all topics, and for the configuration reader' 'fuzz Event Policy Checkpoint Config'
part nightly modules 'actions and other single modules on real servers' 'tagged modules'
part nightly commands 'the processes and their commands' 'tagged commands'
part nightly secured 'the pipeline with TLS, authentication and least privileges' 'tagged secured'
part nightly pipeline-faults '20 kills of run, lost state, stalls, a broker restart, and 20,000 nodes' 'alone tagged pipeline-faults'
part nightly three-brokers-more 'the other zones, a rolling restart, and slow commits' 'on_msk tagged three-brokers-more'
part nightly kafka-3-9 'three-brokers and the broker restart on Kafka 3.9' 'BROKER_VERSION=3.9.1 on_msk alone tagged on-kafka-3-9'
part nightly clients 'Java, Python and HAProxy under faults, and their latency' 'tagged clients && alone tagged fallback -Dtest.compiler='
part nightly libraries 'each row of docs/start/applications.md: healthy, with a dead primary, and while it boots' 'libraries'
part nightly applications 'Django, Wagtail, LangChain and Spring Data with replication' 'applications'
part nightly elasticsearch-8 'replication, the queue and compare on a secured Elasticsearch 8, and between engines' 'elasticsearch_8'
part nightly opensearch 'the same on OpenSearch, with ingest pipelines and data streams' 'opensearch'
part nightly opensearch-3-8 'replication, logs and the queue on OpenSearch 3.8' "tagged 'on-opensearch-3 | logs' -Dengine=opensearch-3-8"
part nightly lab-survivors 'failovers to a standby with harmless flaws, and none to one that lacks data' 'tagged lab-survivors'
part nightly lab-fence 'a primary that returns to clients that have stayed, on both engines' 'tagged lab-fence'
part nightly shipper 'rsyslog through a switch, a failback, a hang and a kill; needs root' 'with_resets tagged shipper'
part nightly lab-nodes 'failures of several nodes, agents, masters and the standby' 'tagged lab-nodes'
part nightly lab-operations 'switches and replacements by an operator, and failovers with queued writes' 'with_resets tagged lab-operations'
part nightly lab-gray 'partial failures, a broken /health, and the loss of one of two Regions' 'tagged lab-gray'
part nightly lab-drills 'drills that break nodes or move traffic, and resets of the official clients; needs root' 'node_client && with_resets tagged lab-drills'
part nightly lab-engines 'a replacement and a failover on Elasticsearch 8, and OpenSearch 2 and 3' 'tagged lab-engines'
part nightly lab-clients 'applications under load, and the dashboard in a browser' 'with_resets tagged lab-clients'
part nightly soak 'at least six rounds of random faults under load. SOAK_FOR=15m and SOAK_SEED choose them' 'soak'
part nightly terraform-installations 'two installations in one account, and the upgrade of one from 0.1.0' '.ci/terraform.sh installations upgrade'
part nightly terraform-failover 'the Terraform modules in the lab' '.ci/terraform.sh failover'
part nightly terraform-boot 'the hosts of examples/complete in containers; needs root' '.ci/terraform.sh boot'
part nightly terraform-existing 'the same for examples/existing, with stack confirm' '.ci/terraform.sh boot-existing'

parts_of() { # tiers...
  local name
  for name in "${names[@]}"; do
    [[ " $* " != *" ${tiers[$name]} "* ]] || echo "$name"
  done
}
run_part() { step "$1" eval "${commands[$1]}"; }

# The file "built" keeps ./evenkeel from building again.
build() { maven "$@" && touch modules/cli/target/dist/built; }
verify_arguments=()
verify() { build clean verify -Plint "$(lint_new_java_tests)" -Dexcluded.unit.groups=long,seeds "${verify_arguments[@]}"; }

# Runs the integration tests that match an expression of JUnit tags, one module after the other.
tagged() { # expression, Maven arguments...
  # A module that runs no test would report the failure of an earlier call again.
  rm -f modules/*/target/failsafe-reports/failsafe-summary.xml
  maven -T1 -Dquick verify -Pslow,prebuilt "-Dgroups=$1" "${@:2}"
}
# Seeds 0 to 23 cover every kind of world. They are the same each time, so that only a change of the code can break them.
simulate_tagged() { maven -Dquick -Pprebuilt -pl modules/core test -Dseeds=24 -DexcludedGroups= "-Dgroups=$1" "${@:2}"; }

# For classes that measure times or need both cores: they run one after the other.
alone() { "$@" -Dslow.forks=1; }
# For tests that only calculate: one runs on each core.
in_parallel() { "$@" -Djunit.jupiter.execution.parallel.enabled=true -Djunit.jupiter.execution.parallel.mode.default=concurrent; }

# Lets ss reset connections, if sudo needs no password. Otherwise the scenarios skip the checks that need resets.
with_resets() {
  local bin=$HOME/.cache/evenkeel/resets
  [ "$(id -u)" != 0 ] || { "$@"; return; }
  mkdir -p "$bin" && printf '#!/bin/sh\nexec sudo -n %s "$@"\n' "$(command -v ss)" >"$bin/ss" &&
    chmod +x "$bin/ss" && PATH=$bin:$PATH "$@"
}
node_client() { npm_install node @elastic/elasticsearch@9.4.3; }
npm_install() { # directory in the cache, packages...
  need npm npm && install_missing && npm install --silent --ignore-scripts --prefix "$HOME/.cache/evenkeel/$1" "${@:2}"
}
download() { # Maven artifact, directory
  maven -q -N org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy "-Dartifact=$1" "-DoutputDirectory=$2"
}

asyncapi() {
  npm_install asyncapi @asyncapi/parser@3.6.6 @asyncapi/avro-schema-parser@3.1.0 &&
    NODE_PATH=$HOME/.cache/evenkeel/asyncapi/node_modules node .ci/asyncapi.js
}

# They get no library for a codec, because a subscriber must not need one.
kafka_clients() {
  npm_install subscribers kafkajs@2.2.4 @kafkajs/confluent-schema-registry@3.9.0 &&
    "$HOME/.cache/evenkeel/python/bin/pip" install -q kafka-python==3.0.13
}

# This version of Apicurio keeps its schemas in memory, and needs JDK 17.
on_apicurio() {
  local directory=$HOME/.cache/evenkeel/apicurio name=apicurio-registry-app-2.3.1.Final code=0 server
  local url=http://127.0.0.1:18081/apis/ccompat/v6
  if [ ! -f "$directory/$name-runner.jar" ]; then
    download io.apicurio:apicurio-registry-app:2.3.1.Final:tar.gz:all "$directory" &&
      tar -xzf "$directory/$name-all.tar.gz" -C "$directory" || return
  fi
  "$(update-alternatives --list java | grep -m 1 -- -17-)" -Xmx512m -Dquarkus.http.host=127.0.0.1 -Dquarkus.http.port=18081 \
    -jar "$directory/$name-runner.jar" >"$directory/log" 2>&1 &
  server=$!
  curl -fsS --retry 120 --retry-delay 1 --retry-all-errors "$url/subjects" &>/dev/null && "$@" "-Dregistry.url=$url" &&
    curl -fsS "$url/subjects" | grep cluster-transitions >/dev/null || code=$?
  kill "$server"
  [ $code = 0 ] || echo "The log of Apicurio is in $directory/log." >&2
  return $code
}

# The brokers have the version that Terraform creates, unless BROKER_VERSION names another one.
on_msk() {
  local jars=$HOME/.cache/evenkeel/msk.classpath code=0 version=(${BROKER_VERSION:+"-Dbroker.version=$BROKER_VERSION"})
  maven -q -f modules/testkit/src/test/msk validate "-Dmdep.outputFile=$jars" "${version[@]}" || return
  "$@" "-Dmsk.classpath=$jars" "${version[@]}" || code=$?
  sed -n 's/^times: //p' modules/lab/target/failsafe-reports/*ThreeBrokersFaultIT-output.txt
  return $code
}

# The zips on Maven Central have no modules. conda-forge has the whole server, and Maven Central its k-NN plugin.
on_whole_opensearch() {
  local prefix=$HOME/.cache/evenkeel/opensearch-with-knn
  if [ ! -f "$prefix.zip" ]; then
    conda_install "$prefix" --no-deps opensearch=3.5.0 && download org.opensearch.plugin:opensearch-knn:3.5.0.0:zip "$prefix" &&
      python3 -m zipfile -e "$prefix/opensearch-knn-3.5.0.0.zip" "$prefix/libexec/opensearch/plugins/opensearch-knn" &&
      python3 -m zipfile -c "$prefix.zip" "$prefix/libexec/opensearch" || return
  fi
  "$@" -Dengine=opensearch-3 "-Dengine.zip=$prefix.zip"
}

conda_install() { # directory, packages...
  command -v micromamba >/dev/null || { echo 'this part needs micromamba' >&2 && return 1; }
  micromamba create -qy -c conda-forge -p "$@"
}

workflows() {
  local prefix=$HOME/.cache/evenkeel/actionlint
  [ -x "$prefix/bin/shellcheck" ] || conda_install "$prefix" actionlint shellcheck || return
  PATH=$prefix/bin:$PATH actionlint
}

# The package is only unpacked, because to install it would start a server. On newer systems it is called promtool.
prometheus() {
  local prefix=$HOME/.cache/evenkeel/prometheus
  local promtool=$prefix/usr/bin/promtool
  if [ ! -x "$promtool" ]; then
    mkdir -p "$prefix" && (cd "$prefix" && { apt-get -qq download promtool 2>/dev/null || apt-get -qq download prometheus; } && dpkg -x ./*.deb .) || return
  fi
  (cd deploy/prometheus && "$promtool" check config prometheus.yml && "$promtool" test rules ./*.test.yml)
}

elasticsearch_8() {
  tagged on-elasticsearch-8 -Dengine=elasticsearch-8 &&
    tagged on-mixed-engines -Dengine=elasticsearch-8 -DstandbyEngine=elasticsearch-9
}

opensearch() {
  tagged on-opensearch-3 -Dengine=opensearch-3 && tagged on-mixed-engines -DstandbyEngine=opensearch-3 &&
    on_whole_opensearch tagged 'on-whole-opensearch & !applications'
}

applications() {
  local python=$HOME/.cache/evenkeel/applications
  [ -x "$python/bin/pip" ] || python3 -m venv "$python" || return
  "$python/bin/pip" install -q -r modules/replication/src/test/applications/requirements.txt &&
    tagged applications && on_whole_opensearch tagged 'on-whole-opensearch & applications'
}

libraries() {
  local directory=$HOME/.cache/evenkeel/libraries sources=modules/client/src/test/libraries
  need go golang-go && need gcc gcc && need python3-config python3-dev && install_missing &&
    python3 -m venv "$directory/python" && python3 -m venv "$directory/haystack" &&
    "$directory/python/bin/pip" install -q -e modules/client-python -r $sources/requirements.txt &&
    "$directory/haystack/bin/pip" install -q -r $sources/requirements-haystack.txt &&
    npm_install libraries @elastic/elasticsearch@8.19.1 &&
    cp -r $sources/go "$directory" && go build -C "$directory/go" -mod=mod &&
    tagged libraries && on_whole_opensearch tagged libraries
}

# Jazzer runs only one test per JVM, so each call names its class.
# FUZZ_FOR=10m gives each one more time. An input that fails is kept in src/test/resources.
fuzz() {
  for input; do
    JAZZER_FUZZ=1 maven -Dquick -pl modules/server -am package "-Dtest=${input}Fuzz" -Dsurefire.failIfNoSpecifiedTests=false \
      "-Djazzer.max_duration=${FUZZ_FOR:-60s}" '-Djazzer.instrument=io.evenkeel.**' -Dtest.compiler= || return
  done
}

upgrade() {
  local baseline directory
  for baseline in modules/server/src/test/resources/baseline/*/commit; do
    directory=$(.ci/baseline "$(basename "${baseline%/*}")") &&
      alone tagged upgrade "-Dbaseline.lib=$directory/modules/cli/target/dist/lib" || return
  done
}

soak() {
  local seed=${SOAK_SEED:-$RANDOM} length=${SOAK_FOR:-15m} code=0
  echo "To repeat this: SOAK_SEED=$seed SOAK_FOR=$length .ci/full soak"
  tagged soak "-Dsoak.for=$length" "-Dsoak.seed=$seed" || code=$?
  sed -n 's/^soak: //p' modules/lab/target/failsafe-reports/*SoakFaultIT-output.txt
  echo "The seed was $seed."
  return $code
}
