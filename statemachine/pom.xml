<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kmirrord</groupId>
    <artifactId>kmirrord-parent</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>kmirrord-statemachine</artifactId>
  <name>kmirrord :: statemachine</name>
  <dependencies>
    <!-- For the codec package alone; a test holds that. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit6</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
  <profiles>
    <profile>
      <id>mutation</id>
      <!-- PIT reads these properties, so the command line can replace them. -->
      <properties>
        <targetClasses>~io\.kmirrord\.statemachine\.[A-Z].*,io.kmirrord.statemachine.decision.*,io.kmirrord.model.assessment.*</targetClasses>
        <targetTests>io.kmirrord.statemachine.*Test,io.kmirrord.model.*Test</targetTests>
        <!-- Slow tests of other code. Every surviving mutant that they execute would repeat them. -->
        <excludedTestClasses>*.ArchitectureTest,*.codec.*,*.StateViewTest</excludedTestClasses>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
