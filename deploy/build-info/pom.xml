<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.kmirrord</groupId>
    <artifactId>kmirrord-parent</artifactId>
    <version>0.8.0</version>
    <relativePath>../..</relativePath>
  </parent>
  <artifactId>kmirrord-build-info</artifactId>
  <name>kmirrord :: build-info</name>
  <description>
    One resource, io/kmirrord/commit.txt. It changes with every commit, so it has its own jar that no main source compiles against.
  </description>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>sh</executable>
              <arguments>
                <argument>${project.basedir}/write-commit</argument>
                <argument>${project.build.outputDirectory}/io/kmirrord/commit.txt</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
