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
  <artifactId>evenkeel-admin</artifactId>
  <name>Evenkeel admin</name>
  <description>The read model and the operator actions that commands and the API share</description>
  <properties>
    <test.jar.skip>false</test.jar.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-topology</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>
</project>
