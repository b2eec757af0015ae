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
  <artifactId>evenkeel-server</artifactId>
  <name>Evenkeel server</name>
  <description>The configuration, the processes, and the checks of an installation</description>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-elasticsearch</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-http</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-probe</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-actions</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-writer</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-replication</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-channels</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-dashboard</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-drills</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>software.amazon.msk</groupId><artifactId>aws-msk-iam-auth</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
