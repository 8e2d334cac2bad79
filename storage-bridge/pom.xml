<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kmirrord</groupId>
    <artifactId>kmirrord-parent</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>kmirrord-bridge-parent</artifactId>
  <name>kmirrord :: storage-bridge</name>
  <packaging>pom</packaging>
  <properties>
    <!-- The bridge runs in the broker's JVM, and Kafka 4 supports Java 17. -->
    <maven.compiler.release>17</maven.compiler.release>
    <slf4j.version>${slf4j.broker.version}</slf4j.version>
  </properties>
  <modules>
    <module>client</module>
    <module>core</module>
    <module>line</module>
    <module>line-4.1</module>
    <module>line-4.2</module>
    <module>line-4.3</module>
    <module>line-4.4</module>
    <module>dist</module>
  </modules>
</project>
