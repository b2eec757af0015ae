<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.evenkeel</groupId>
    <artifactId>evenkeel</artifactId>
    <version>0.2.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>evenkeel-testkit</artifactId>
  <name>Evenkeel testkit</name>
  <description>Kafka and Elasticsearch as processes, a simulated AWS and a name server, for tests and the lab</description>
  <properties>
    <test.jar.skip>false</test.jar.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>cloudwatch</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>route53</artifactId></dependency>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-cbor</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>autoscaling</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>eventbridge</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sns</artifactId><scope>test</scope></dependency>
    <dependency><groupId>co.elastic.clients</groupId><artifactId>elasticsearch-java</artifactId><scope>test</scope></dependency>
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
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- The copies below have no version in their names, so an old one would stay. -->
            <id>old-elasticsearch</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/elasticsearch</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- What ElasticsearchDistribution unpacks. -->
            <id>elasticsearch</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/elasticsearch</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>org.elasticsearch.distribution.integ-test-zip</groupId><artifactId>elasticsearch</artifactId>
                  <version>${elasticsearch.version}</version><type>zip</type><destFileName>elasticsearch.zip</destFileName>
                </artifactItem>
                <artifactItem>
                  <groupId>io.evenkeel</groupId><artifactId>evenkeel-lab-plugin</artifactId>
                  <version>${project.version}</version><destFileName>evenkeel-lab-plugin.jar</destFileName>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
