<?xml version="1.0" encoding="UTF-8"?>
<!-- The libraries of a Spring Boot application that uses our client, in the versions that Boot chooses. .ci/install.sh
     writes their class path to a file for ApplicationsClientIT. So no module of ours depends on Spring. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.evenkeel</groupId>
  <artifactId>spring-boot-application</artifactId>
  <version>0.2.0</version>
  <packaging>pom</packaging>
  <!-- Maven finds the client's pom in the checkout, so the client need not be built or installed. -->
  <modules><module>../../../../..</module></modules>
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${boot}</version>
        <type>pom</type><scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
  <dependencies>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-web</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-data-elasticsearch</artifactId></dependency>
    <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId></dependency>
    <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-client</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.9.0</version>
        <executions>
          <execution>
            <phase>validate</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><includeTypes>jar</includeTypes></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
