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
  <artifactId>evenkeel-dashboard</artifactId>
  <name>Evenkeel dashboard</name>
  <description>The HTTP API and the page</description>
  <dependencies>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-events</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-http</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId><version>${commonmark.version}</version></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-heading-anchor</artifactId><version>${commonmark.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency>
      <!-- Templates that escape text and need no build step. PageFiles names this version too. -->
      <groupId>org.webjars.npm</groupId><artifactId>lit-html</artifactId><version>3.3.1</version><scope>runtime</scope>
      <!-- Only types for TypeScript, with a version range. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-core</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-admin</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}/docs</directory>
        <includes><include>*/*.md</include></includes>
        <targetPath>io/evenkeel/dashboard/docs</targetPath>
      </resource>
    </resources>
  </build>
</project>
