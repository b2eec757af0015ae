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
  <artifactId>evenkeel-replication</artifactId>
  <name>Evenkeel replication</name>
  <description>Keeps a copy of indices current in another cluster</description>
  <properties>
    <test.jar.skip>false</test.jar.skip>
    <!-- One JVM, so that all classes share two clusters. -->
    <slow.forks>1</slow.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-elasticsearch</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-elasticsearch</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
