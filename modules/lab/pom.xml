<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.evenkeel</groupId>
    <artifactId>evenkeel</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>evenkeel-lab</artifactId>
  <name>Evenkeel lab</name>
  <description>What a laptop lacks: broker, schema registry, Elasticsearch processes, AWS endpoint, DNS server, scenarios</description>
  <properties>
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-drills</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-probe</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-actions</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-client</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-channels</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.avro</groupId><artifactId>avro</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>autoscaling</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>cloudwatch</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>route53</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sns</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>eventbridge</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>co.elastic.clients</groupId><artifactId>elasticsearch-java</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jcl-over-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- Only for tests, here and in cli: see SharedKafka. -->
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><optional>true</optional></dependency>
    <!-- As a pom: orders the build, and puts nothing on the class path. -->
    <dependency>
      <groupId>io.evenkeel</groupId><artifactId>evenkeel-lab-plugin</artifactId><version>${project.version}</version>
      <type>pom</type><scope>provided</scope>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- What ElasticsearchDistribution looks for. Not earlier: the plugin's jar is there from its package phase on. -->
            <id>home</id>
            <phase>pre-integration-test</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/home/elasticsearch</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.elasticsearch.distribution.integ-test-zip</groupId><artifactId>elasticsearch</artifactId>
                  <version>${elasticsearch.version}</version><type>zip</type><destFileName>elasticsearch.zip</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.evenkeel</groupId><artifactId>evenkeel-lab-plugin</artifactId>
                  <version>${project.version}</version><destFileName>evenkeel-lab-plugin.jar</destFileName>
                  <overWrite>true</overWrite>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
