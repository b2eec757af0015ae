<!-- Lists the jars of a Kafka broker, for "on_msk" in .ci/parts.sh. It builds nothing. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.evenkeel</groupId>
  <artifactId>evenkeel-msk-broker</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <properties>
    <!-- The version that Terraform creates on Amazon MSK. -->
    <broker.version>4.1.2</broker.version>
  </properties>
  <dependencies>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${broker.version}</version></dependency>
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
            <configuration><excludeGroupIds>org.slf4j</excludeGroupIds></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
