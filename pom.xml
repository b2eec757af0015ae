<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.evenkeel</groupId>
  <artifactId>evenkeel</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>
  <name>Evenkeel</name>
  <description>Event-driven auto-failover for Elasticsearch on AWS</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- Dependencies point up this list (docs/understand/architecture.md). -->
  <modules>
    <module>modules/core</module>
    <module>modules/http</module>
    <module>modules/embedded</module>
    <module>modules/lab-plugin</module>
    <module>modules/testkit</module>
    <module>modules/client</module>
    <module>modules/events</module>
    <module>modules/elasticsearch</module>
    <module>modules/probe</module>
    <module>modules/topology</module>
    <module>modules/actions</module>
    <module>modules/writer</module>
    <module>modules/replication</module>
    <module>modules/channels</module>
    <module>modules/admin</module>
    <module>modules/dashboard</module>
    <module>modules/drills</module>
    <module>modules/server</module>
    <module>modules/cli</module>
    <module>modules/integration-tests</module>
    <module>modules/lab</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <skipTests>false</skipTests>
    <skipUnitTests>${skipTests}</skipUnitTests>
    <!-- Most tests end before optimised code would pay off. Modules with long calculations override this. -->
    <test.compiler>-XX:TieredStopAtLevel=1</test.compiler>
    <test.forks>1</test.forks>
    <!-- Slow tests mostly wait, so two classes run at a time. -->
    <slow.forks>2</slow.forks>
    <!-- JUnit tags, which CONTRIBUTING.md explains. The scripts in .ci run these tests. -->
    <excludedGroups>slow,long</excludedGroups>
    <!-- .ci/run overrides this, to run the slow unit tests together with the quick ones. -->
    <excluded.unit.groups>${excludedGroups}</excluded.unit.groups>
    <!-- These classes always have such a tag. Without this, each module would start a JVM only to find that out. -->
    <excluded.its>**/*FaultIT.java, **/*ClientIT.java</excluded.its>
    <test.jar.skip>true</test.jar.skip>
    <!-- What a test prints goes to target/surefire-reports or target/failsafe-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- The profile "coverage" sets it. -->
    <test.agent/>
    <!-- Otherwise the JDK's HTTP server keeps many answers back for 40 ms. -->
    <test.servers>-Dsun.net.httpserver.nodelay=true</test.servers>

    <!--
      Brokers from 4.3.0 on lose transaction markers, and the embedded broker shares these jars with the clients.
      Before you raise this version, run the reproduction in deploy/kafka-faults, and .ci/full pipeline-faults.
    -->
    <kafka.version>4.2.2</kafka.version>
    <scala.version>2.13.18</scala.version>
    <!-- The public schemas. Confluent's serializers are not on Maven Central, so events has its own. -->
    <avro.version>1.12.2</avro.version>
    <awssdk.version>2.59.7</awssdk.version>
    <!-- Authenticates to Amazon MSK with IAM. -->
    <aws-msk-iam-auth.version>2.4.0</aws-msk-iam-auth.version>
    <!-- The server in tests and in the lab. lab-plugin is compiled against it. -->
    <elasticsearch.version>9.5.4</elasticsearch.version>
    <!-- The client that applications use. Its low-level REST client also works with OpenSearch. -->
    <elasticsearch-java.version>9.2.9</elasticsearch-java.version>
    <httpclient5.version>5.6.4</httpclient5.version>
    <!-- Probes need thousands of connections on one thread. Complete HTTP clients report false failures there. -->
    <httpcore5.version>5.4.3</httpcore5.version>
    <jackson.version>2.23.0</jackson.version>
    <jackson3.version>3.1.5</jackson3.version>
    <parsson.version>1.1.8</parsson.version>
    <opentelemetry.version>1.62.0</opentelemetry.version>
    <zstd.version>1.5.7-14</zstd.version>
    <!-- Verifies the JWT of a trusted proxy in front of the dashboard. -->
    <nimbus.version>10.5</nimbus.version>
    <!-- Renders the runbooks in the dashboard, which must work without the internet. -->
    <commonmark.version>0.33.0</commonmark.version>
    <!-- Serves every port. The JDK's server has few limits, and they apply to the whole process. -->
    <jetty.version>12.1.16</jetty.version>
    <!-- Unlike the Prometheus client alone, it also exports the metrics of Kafka's clients. -->
    <micrometer.version>1.17.2</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.8</logback.version>
    <!-- Its node tree has line numbers, so all errors of a file are reported at once. Binders stop at the first. -->
    <snakeyaml.version>2.7</snakeyaml.version>
    <!-- Matches the regular expressions of users in linear time. -->
    <re2j.version>1.8</re2j.version>
    <!-- Queries a given name server, and encodes the responses of the simulated one. -->
    <dnsjava.version>3.7.1</dnsjava.version>
    <!-- The annotations that NullAway checks. It has no code that runs. -->
    <jspecify.version>1.0.0</jspecify.version>
    <caffeine.version>3.2.0</caffeine.version>
    <errorprone.version>2.52.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <!-- Fuzzes the decoders and the configuration reader. -->
    <jazzer.version>0.30.0</jazzer.version>
    <!-- Checks the rules of the architecture that Maven cannot enforce. -->
    <archunit.version>1.5.0</archunit.version>
    <!-- Runs the broker of the tests in a container, if a container engine is running. -->
    <testcontainers.version>2.0.5</testcontainers.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-http</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-elasticsearch</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-probe</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-actions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-writer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-channels</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-dashboard</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-drills</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-testkit</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-probe</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-actions</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-elasticsearch</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-writer</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-replication</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-channels</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-cli</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-integration-tests</artifactId><version>${project.version}</version><type>test-jar</type></dependency>

      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>bom</artifactId><version>${awssdk.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version>
        <type>pom</type><scope>import</scope>
      </dependency>

      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <!-- Stands in for commons-logging, which the Elasticsearch client and the broker ask for. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
      <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId><version>${avro.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version><exclusions><exclusion><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></exclusion></exclusions></dependency>
      <!-- scala-logging asks for an older Scala than the broker. -->
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-library</artifactId><version>${scala.version}</version></dependency>
      <dependency><groupId>org.scala-lang</groupId><artifactId>scala-reflect</artifactId><version>${scala.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>co.elastic.clients</groupId><artifactId>elasticsearch-java</artifactId><version>${elasticsearch-java.version}</version><exclusions><exclusion><groupId>commons-logging</groupId><artifactId>commons-logging</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient5.version}</version></dependency>
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore5.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>

      <!--
        The clients of Elasticsearch and Kafka ask for older versions, which have security advisories.
        These overrides do not reach applications that use evenkeel-client, which manage their own versions.
      -->
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson3.version}</version></dependency>
      <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson3.version}</version></dependency>
      <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId><version>${parsson.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${opentelemetry.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>

      <!-- Calls to AWS use url-connection-client. The SDK would add two larger HTTP clients to each service. -->
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>autoscaling</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>cloudwatch</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>ec2</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>eventbridge</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>route53</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>secretsmanager</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sns</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><version>${awssdk.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>software.amazon.msk</groupId><artifactId>aws-msk-iam-auth</artifactId><version>${aws-msk-iam-auth.version}</version>
        <exclusions>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>netty-nio-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache5-client</artifactId></exclusion>
          <exclusion><groupId>software.amazon.awssdk</groupId><artifactId>apache-client</artifactId></exclusion>
        </exclusions>
      </dependency>

      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><version>${jazzer.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><version>${testcontainers.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.9.0</version></plugin>
        <!-- Later versions need Maven 3.9. -->
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>flatten-maven-plugin</artifactId><version>1.8.0</version></plugin>
        <plugin><groupId>org.apache.avro</groupId><artifactId>avro-maven-plugin</artifactId><version>${avro.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <goals><goal>select-jdk-toolchain</goal></goals>
              <configuration>
                <version>[25,26)</version>
                <useJdk>Never</useJdk>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>rules</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>[3.8.7,)</version></requireMavenVersion>
                <banDuplicatePomDependencyVersions/>
                <dependencyConvergence/>
                <bannedDependencies>
                  <excludes>
                    <exclude>junit:junit</exclude>
                    <exclude>software.amazon.awssdk:netty-nio-client</exclude>
                    <exclude>software.amazon.awssdk:apache5-client</exclude>
                    <exclude>commons-logging:commons-logging</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>no-test-tools</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <bannedDependencies>
                  <message>The product may use its test tools only in tests.</message>
                  <excludes>
                    <exclude>io.evenkeel:evenkeel-testkit:*:*:compile</exclude>
                    <exclude>io.evenkeel:evenkeel-testkit:*:*:runtime</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial</arg>
            <arg>-Werror</arg>
            <!-- Only for a compiler in its own process, which ends before optimised code would pay off. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
            <arg>-J-Xms256m</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Fakes and samples, for the tests of other modules. Maven asks for the jar even if it skips all tests. -->
            <id>test-jar</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <skip>${test.jar.skip}</skip>
              <includes><include>io/evenkeel/**</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <java>
            <includes>
              <include>src/main/java/**/*.java</include>
              <include>src/test/java/**/*.java</include>
            </includes>
            <eclipse><file>${maven.multiModuleProjectDirectory}/.mvn/format.properties</file></eclipse>
            <replaceRegex>
              <!-- Eclipse joins the patterns of a case without a space, and never wraps them. -->
              <name>one pattern on each line</name>
              <searchRegex>_,([A-Z])(?&lt;=^( {4,24})case .{1,400})</searchRegex>
              <replacement>_,&#10;$2        $1</replacement>
            </replaceRegex>
            <trimTrailingWhitespace/>
            <endWithNewline/>
          </java>
        </configuration>
        <executions>
          <execution>
            <phase>process-sources</phase>
            <goals><goal>check</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <skipTests>${skipUnitTests}</skipTests>
          <excludedGroups>${excluded.unit.groups}</excludedGroups>
          <!-- It is set in a shell that uses the lab. -->
          <excludedEnvironmentVariables>EVENKEEL_CONFIG</excludedEnvironmentVariables>
          <argLine>@{test.agent} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+EnableDynamicAgentLoading -XX:+UseSerialGC ${test.servers} ${test.compiler}</argLine>
          <forkCount>${test.forks}</forkCount>
          <!-- Only failures and totals. Integration tests take minutes, so they show each class. -->
          <statelessTestsetInfoReporter><disable>true</disable></statelessTestsetInfoReporter>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <argLine>@{test.agent} --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC ${test.servers} ${test.compiler}</argLine>
          <systemPropertyVariables>
            <evenkeel.elasticsearch>${maven.multiModuleProjectDirectory}/modules/testkit/target/elasticsearch</evenkeel.elasticsearch>
          </systemPropertyVariables>
          <includes><include>**/*IT.java</include></includes>
          <excludes><exclude>${excluded.its}</exclude></excludes>
        </configuration>
        <executions>
          <execution>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn verify -Pcoverage: a report in modules/lab/target/site/jacoco-aggregate. There is no threshold. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>0.8.16</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals><goal>prepare-agent</goal></goals>
                <configuration>
                  <propertyName>test.agent</propertyName>
                  <includes><include>io.evenkeel.*</include></includes>
                </configuration>
              </execution>
              <execution>
                <!-- Each module together with those that it uses, because integration tests cross modules. -->
                <id>report</id>
                <phase>verify</phase>
                <goals><goal>report-aggregate</goal></goals>
                <configuration><includeCurrentProject>true</includeCurrentProject></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -Prelease package: archives and packages in deploy/release/target. -->
      <id>release</id>
      <modules><module>deploy/release</module></modules>
    </profile>
    <profile>
      <!-- -Dquick: skips the format check and the rules about dependencies. -->
      <id>quick</id>
      <activation><property><name>quick</name></property></activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
        <enforcer.skip>true</enforcer.skip>
      </properties>
    </profile>
    <profile>
      <!--
        A Maven on JDK 25 compiles by itself. Any other needs a new process for each module, which is slower.
        The plugin is not marked as thread-safe, and .mvn/jvm.config turns off Maven's warning about that. The only state
        that it shares is its cache of JDKs, which it fills for this parent project, before any two modules run.
      -->
      <id>other-jdk</id>
      <activation><jdk>!25</jdk></activation>
      <build>
        <plugins>
          <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-toolchains-plugin</artifactId></plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!--
        mvn clean compile -Plint: Error Prone and NullAway check the main code. They see only what is compiled.
        .ci/run sets lint.tests, so that Error Prone also checks the tests that were added after 0.1.0.
        It needs the internals of the compiler: .mvn/jvm.config opens them in Maven, and -J in a separate process.
      -->
      <id>lint</id>
      <properties>
        <lint.plugin>-Xplugin:ErrorProne @${maven.multiModuleProjectDirectory}/.mvn/errorprone.config</lint.plugin>
        <lint.tests>-XepExcludedPaths:.*</lint.tests>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.api=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.file=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.main=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.model=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.parser=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.processing=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.tree=ALL-UNNAMED</arg>
                <arg>-J--add-exports=jdk.compiler/com.sun.tools.javac.util=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.code=ALL-UNNAMED</arg>
                <arg>-J--add-opens=jdk.compiler/com.sun.tools.javac.comp=ALL-UNNAMED</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append"><arg>${lint.plugin}</arg></compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>${lint.plugin} -Xep:NullAway:OFF ${lint.tests}</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Pslow -Dgroups=TAG, or -Dit.test=CLASS: only these integration tests, however slow they are. -->
      <id>slow</id>
      <properties>
        <skipUnitTests>true</skipUnitTests>
        <excludedGroups/>
        <excluded.its>none</excluded.its>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <forkCount>${slow.forks}</forkCount>
              <!-- -Dit.test names a class of one module. -->
              <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Tests the jars of an earlier build, without compiling or copying anything. The scripts in .ci use it. -->
      <id>prebuilt</id>
      <properties>
        <maven.clean.skip>true</maven.clean.skip>
        <mdep.skip>true</mdep.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration><skipMain>true</skipMain><skip>true</skip></configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <configuration><skip>true</skip></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
