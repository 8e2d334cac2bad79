<?xml version="1.0" encoding="UTF-8"?>
<!--
  Derives the adapter of one broker line from the shared source, which is written for the newest line. Each target line-NN lists what
  differs from the next newer line. A change that matches nothing fails the build.
-->
<project name="adapt">
  <dirname property="shared" file="${ant.file.adapt}"/>
  <property name="staged" location="${project.build.directory}/line-staged"/>

  <macrodef name="change">
    <attribute name="from"/>
    <attribute name="to"/>
    <sequential>
      <replace dir="${staged}" encoding="UTF-8" token="@{from}" value="@{to}" failOnNoReplacements="true"/>
    </sequential>
  </macrodef>

  <target name="line-44" depends="stage"/>

  <target name="line-43" depends="line-44">
    <change from="org.apache.kafka.network.Request;" to="kafka.network.RequestChannel.Request;"/>
    <change from="org.apache.kafka.common.utils.internals.LogContext;" to="org.apache.kafka.common.utils.LogContext;"/>
    <!-- The log manager is a Scala class. -->
    <change from="replicaManager.logManager().allLogs()"
            to="scala.jdk.javaapi.CollectionConverters.asJavaCollection(replicaManager.logManager().allLogs())"/>
  </target>

  <target name="line-42" depends="line-43">
    <change from="org.apache.kafka.common.record.internal." to="org.apache.kafka.common.record."/>
    <!-- The classes of the controller channel are Scala classes. -->
    <change from="org.apache.kafka.server.ControllerInformation;" to="kafka.server.ControllerInformation;"/>
    <change from="org.apache.kafka.server.NodeToControllerChannelManagerImpl;" to="kafka.server.NodeToControllerChannelManagerImpl;"/>
    <change from="org.apache.kafka.server.RaftControllerNodeProvider;" to="kafka.server.RaftControllerNodeProvider;"/>
    <change from="java.util.function.Supplier;" to="kafka.server.ControllerNodeProvider;"/>
    <change from="Supplier&lt;ControllerInformation>" to="ControllerNodeProvider"/>
    <change from="RaftControllerNodeProvider.create(" to="RaftControllerNodeProvider.apply("/>
    <change from="active.get()" to="active.getControllerInfo()"/>
  </target>

  <target name="line-41" depends="line-42">
    <change from="shared.raftManager().client().voterNode(voter, active.listenerName())"
            to="scala.jdk.javaapi.OptionConverters.toJava(shared.raftManager().voterNode(voter, active.listenerName()))"/>
    <!-- Classes with public fields instead of records. -->
    <change from=".lastOffset()" to=".lastOffset"/>
    <change from="entry.epoch(), entry.startOffset()" to="entry.epoch, entry.startOffset"/>
  </target>

  <target name="stage">
    <delete dir="${staged}" quiet="true"/>
    <copy todir="${staged}" encoding="UTF-8">
      <fileset dir="${shared}/src/main/java"/>
      <filtermapper>
        <replacestring from="NN" to="${line.number}"/>
      </filtermapper>
      <filterchain>
        <replaceregex pattern="(?&lt;=[a-z])NN\b" replace="${line.number}" flags="g"/>
        <replacestring from="@metadata.versions@" to="${line.metadata.versions}"/>
      </filterchain>
    </copy>
  </target>

  <!-- Unchanged files keep their timestamps; otherwise every build would recompile the adapter and all modules after it. -->
  <target name="adapt">
    <antcall target="line-${line.number}"/>
    <copy todir="${project.build.sourceDirectory}" overwrite="true">
      <fileset dir="${staged}">
        <different targetdir="${project.build.sourceDirectory}" ignoreFileTimes="true"/>
      </fileset>
    </copy>
    <delete>
      <fileset dir="${project.build.sourceDirectory}">
        <present present="srconly" targetdir="${staged}"/>
      </fileset>
    </delete>
  </target>
</project>
