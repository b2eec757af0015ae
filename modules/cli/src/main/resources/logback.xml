<configuration>
  <!-- Logs go to stderr, since stdout is for the output of commands. EVENKEEL_LOG_LEVEL=DEBUG logs every probe. -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.core.encoder.LayoutWrappingEncoder">
      <layout class="io.evenkeel.cli.LogLayout"/>
    </encoder>
  </appender>
  <logger name="io.evenkeel" level="${EVENKEEL_LOG_LEVEL:-INFO}"/>
  <!-- A drill reports what its clients saw. Their warnings about its own fault would break into that report. -->
  <logger name="io.evenkeel.client.Probe" level="ERROR"/>
  <logger name="org.apache.kafka" level="${EVENKEEL_KAFKA_LOG_LEVEL:-ERROR}"/>
  <!-- The broker inside evenkeel standalone and evenkeel watch. -->
  <logger name="kafka" level="${EVENKEEL_KAFKA_LOG_LEVEL:-ERROR}"/>
  <!-- Any caller can cause its warnings, and so fill the disk. -->
  <logger name="org.eclipse.jetty" level="ERROR"/>
  <!-- It would log the same deprecation for each request, although older versions need that parameter. -->
  <logger name="co.elastic.clients" level="ERROR"/>
  <root level="WARN"><appender-ref ref="STDERR"/></root>
</configuration>
