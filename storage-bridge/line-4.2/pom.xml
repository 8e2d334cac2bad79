<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kmirrord</groupId>
    <artifactId>kmirrord-bridge-line</artifactId>
    <version>0.8.0</version>
    <relativePath>../line</relativePath>
  </parent>
  <artifactId>kmirrord-bridge-line-4.2</artifactId>
  <name>kmirrord :: storage-bridge :: adapter for brokers 4.2</name>
  <properties>
    <kafka.version>${kafka.line42.version}</kafka.version>
    <line.number>42</line.number>
    <line.metadata.versions>4.0-IV0 4.0-IV1 4.0-IV2 4.0-IV3 4.1-IV0 4.1-IV1 4.2-IV0 4.2-IV1</line.metadata.versions>
  </properties>
  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
