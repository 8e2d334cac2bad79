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
  <artifactId>kmirrord-coverage</artifactId>
  <name>kmirrord :: coverage report</name>
  <packaging>pom</packaging>
  <!-- They only make this module the last of a parallel build. -->
  <dependencies>
    <dependency>
      <groupId>io.kmirrord</groupId>
      <artifactId>kmirrord-it</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
    <dependency>
      <groupId>io.kmirrord</groupId>
      <artifactId>kmirrord-deploy</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- JaCoCo's Maven goals read only target/classes, but brokers load the bridge's classes as the shade plugin rewrote them. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>org.jacoco</groupId>
            <artifactId>org.jacoco.ant</artifactId>
            <version>${jacoco.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>report</id>
            <phase>verify</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <!-- The profile "prebuilt" skips this plugin. -->
              <skip>false</skip>
              <target>
                <property name="root" location="${maven.multiModuleProjectDirectory}"/>
                <property name="bridge" location="${project.build.directory}/bridge-classes"/>
                <delete dir="${bridge}"/>
                <unzip src="${root}/storage-bridge/dist/target/storage-bridge.jar" dest="${bridge}">
                  <!-- Advice is inlined into Kafka's classes, so its own counters stay at 0. -->
                  <patternset includes="**/*.class" excludes="**/shaded/** **/agent/*Advice.class **/agent/*Advice$*.class"/>
                </unzip>
                <taskdef name="report" classname="org.jacoco.ant.ReportTask"/>
                <report>
                  <executiondata>
                    <fileset dir="${coverage.directory}/data" includes="*.exec"/>
                  </executiondata>
                  <structure name="kmirrord">
                    <group name="protocol">
                      <classfiles><fileset dir="${root}/protocol/target/classes"/></classfiles>
                      <sourcefiles encoding="UTF-8"><dirset dir="${root}/protocol" includes="src/main/java"/></sourcefiles>
                    </group>
                    <group name="storage-bridge">
                      <classfiles><fileset dir="${bridge}"/></classfiles>
                      <sourcefiles encoding="UTF-8">
                        <dirset dir="${root}/storage-bridge" includes="client/src/main/java core/src/main/java */target/line-sources"/>
                      </sourcefiles>
                    </group>
                    <group name="statemachine">
                      <classfiles><fileset dir="${root}/statemachine/target/classes"/></classfiles>
                      <sourcefiles encoding="UTF-8"><dirset dir="${root}/statemachine" includes="src/main/java"/></sourcefiles>
                    </group>
                    <group name="state-topic">
                      <classfiles><fileset dir="${root}/state-topic/target/classes"/></classfiles>
                      <sourcefiles encoding="UTF-8"><dirset dir="${root}/state-topic" includes="src/main/java"/></sourcefiles>
                    </group>
                    <group name="daemon">
                      <classfiles><fileset dir="${root}/daemon/target/classes"/></classfiles>
                      <sourcefiles encoding="UTF-8"><dirset dir="${root}/daemon" includes="src/main/java"/></sourcefiles>
                    </group>
                    <group name="cli">
                      <classfiles><fileset dir="${root}/cli/target/classes"/></classfiles>
                      <sourcefiles encoding="UTF-8"><dirset dir="${root}/cli" includes="src/main/java"/></sourcefiles>
                    </group>
                  </structure>
                  <html destdir="${coverage.directory}/html"/>
                  <csv destfile="${coverage.directory}/classes.csv"/>
                </report>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
