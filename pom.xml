<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.evenkeel</groupId>
  <artifactId>evenkeel</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Evenkeel</name>
  <description>Event-driven auto-failover for Elasticsearch on AWS</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- Data flows down this list, dependencies point up it (docs/understand/architecture.md). -->
  <modules>
    <module>modules/core</module>
    <module>modules/client</module>
    <module>modules/events</module>
    <module>modules/probe</module>
    <module>modules/topology</module>
    <module>modules/actions</module>
    <module>modules/writer</module>
    <module>modules/channels</module>
    <module>modules/admin</module>
    <module>modules/dashboard</module>
    <module>modules/drills</module>
    <module>modules/embedded</module>
    <module>modules/lab-plugin</module>
    <module>modules/lab</module>
    <module>modules/bench</module>
    <module>modules/simulator</module>
    <module>modules/cli</module>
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
    <!-- What a test prints goes to target/surefire-reports or target/failsafe-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- The profile "coverage" sets it. -->
    <test.agent/>
    <!-- Otherwise the JDK's HTTP server keeps many answers back for 40 ms. -->
    <test.servers>-Dsun.net.httpserver.nodelay=true</test.servers>

    <kafka.version>4.3.2</kafka.version>
    <scala.version>2.13.18</scala.version>
    <avro.version>1.12.2</avro.version>
    <awssdk.version>2.59.7</awssdk.version>
    <aws-msk-iam-auth.version>2.3.5</aws-msk-iam-auth.version>
    <elasticsearch.version>9.2.0</elasticsearch.version>
    <elasticsearch-java.version>9.2.9</elasticsearch-java.version>
    <httpclient5.version>5.6.3</httpclient5.version>
    <httpcore5.version>5.4.3</httpcore5.version>
    <jackson.version>2.23.0</jackson.version>
    <micrometer.version>1.17.2</micrometer.version>
    <picocli.version>4.7.7</picocli.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.8</logback.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <dnsjava.version>3.7.1</dnsjava.version>
    <jspecify.version>1.0.0</jspecify.version>
    <resilience4j.version>2.4.0</resilience4j.version>
    <caffeine.version>3.2.0</caffeine.version>
    <errorprone.version>2.52.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-probe</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-actions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-writer</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-channels</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-dashboard</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-drills</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-lab-plugin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-bench</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-simulator</artifactId><version>${project.version}</version></dependency>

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
      <dependency><groupId>io.github.resilience4j</groupId><artifactId>resilience4j-circuitbreaker</artifactId><version>${resilience4j.version}</version></dependency>
      <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId><version>${caffeine.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>${snakeyaml.version}</version></dependency>
      <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>${dnsjava.version}</version></dependency>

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
        <plugin><groupId>org.apache.avro</groupId><artifactId>avro-maven-plugin</artifactId><version>${avro.version}</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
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
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial</arg>
            <arg>-Werror</arg>
            <arg>-XDcompilePolicy=simple</arg>
            <arg>--should-stop=ifError=FLOW</arg>
            <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
            <arg>-Xplugin:ErrorProne @${maven.multiModuleProjectDirectory}/.mvn/errorprone.config</arg>
            <!-- Each compilation is a new process, too short for the optimising compiler. -->
            <arg>-J-XX:TieredStopAtLevel=1</arg>
            <arg>-J-XX:+UseSerialGC</arg>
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
          <!-- These tests mostly wait, and each process has its own broker. -->
          <forkCount>3</forkCount>
          <includes><include>**/*IT.java</include></includes>
          <excludes><exclude>**/*FaultIT.java</exclude><exclude>**/*ClientIT.java</exclude></excludes>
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
      <!-- mvn verify -Pcoverage: a report in modules/cli/target/site/jacoco-aggregate. There is no threshold. -->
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
      <!-- -Dquick: compiles without Error Prone, and skips the format check and the rules about dependencies. -->
      <id>quick</id>
      <activation><property><name>quick</name></property></activation>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
        <enforcer.skip>true</enforcer.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <!-- A Maven that runs on JDK 25 compiles by itself, in half the time: no new JVM for each module. -->
              <execution><configuration><useJdk>IfMatch</useJdk></configuration></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <fork>false</fork>
              <showWarnings>false</showWarnings>
              <proc>none</proc>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Pfaults: only the slow tests that really kill processes. Run it after mvn verify. -->
      <id>faults</id>
      <properties><skipUnitTests>true</skipUnitTests></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <forkCount>2</forkCount>
              <includes combine.self="override"><include>**/*FaultIT.java</include></includes>
              <excludes combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn verify -Pclients: only the tests with clients that are no part of this project and must be installed. -->
      <id>clients</id>
      <properties><skipUnitTests>true</skipUnitTests></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration>
              <includes combine.self="override"><include>**/*ClientIT.java</include></includes>
              <excludes combine.self="override"/>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
