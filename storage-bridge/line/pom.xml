<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kmirrord</groupId>
    <artifactId>kmirrord-bridge-parent</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>kmirrord-bridge-line</artifactId>
  <name>kmirrord :: storage-bridge :: shared source of the adapters</name>
  <description>
    Parent of the line-* modules, which compile its source against their Kafka version. Each one sets kafka.version (which also selects
    kafka-clients), line.number, and line.metadata.versions (the metadata versions that the adapter was tested with).
  </description>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.kmirrord</groupId>
      <artifactId>kmirrord-bridge-core</artifactId>
    </dependency>
  </dependencies>
  <build>
    <!-- Not under generated-sources, which Error Prone skips. -->
    <sourceDirectory>${project.build.directory}/line-sources</sourceDirectory>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <executions>
            <execution>
              <id>adapt</id>
              <phase>generate-sources</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <ant antfile="${project.basedir}/../line/adapt.xml" target="adapt"/>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
