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
  <artifactId>evenkeel-bench</artifactId>
  <name>Evenkeel bench</name>
  <description>Measures Evenkeel beside a reference in the same call</description>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-embedded</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-lab</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>
