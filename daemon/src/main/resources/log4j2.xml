<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The daemon's default; another one is named with -Dlog4j2.configurationFile=. -->
<Configuration status="WARN" shutdownHook="disable">
  <Appenders>
    <Console name="stdout" target="SYSTEM_OUT">
      <!-- Names of a source or a record must neither forge a line nor steer a terminal: only a message of the daemon begins with a
           time. -->
      <PatternLayout alwaysWriteExceptions="false" pattern="%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z'}{UTC} %-5level [%t] %logger{1}: %replace{%enc{%msg}{CRLF}}{[\p{Cntrl}\p{Cf}&amp;&amp;[^\t]]}{?}%n%replace{%replace{%throwable}{[\p{Cntrl}\p{Cf}&amp;&amp;[^\t\n]]}{?}}{\n(?=.)}{&#10;  }"/>
    </Console>
  </Appenders>
  <Loggers>
    <!-- Its client reports each refused connection; what it means is logged by the daemon itself. -->
    <Logger name="org.apache.kafka" level="ERROR"/>
    <!-- Logs each partition where an abort fails. The daemon logs one line for all of them. -->
    <Logger name="org.apache.kafka.clients.admin.internals.AbortTransactionHandler" level="OFF"/>
    <Logger name="io.netty" level="WARN"/>
    <Root level="INFO">
      <AppenderRef ref="stdout"/>
    </Root>
  </Loggers>
</Configuration>
