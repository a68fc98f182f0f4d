<!-- Logging before the settings in murmur.log have been read: plain text on standard error. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="text" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %-18logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.murmur" level="INFO"/>
  <logger name="murmur.audit" level="INFO"/>
  <!-- Membership logs a lost connection in one line. This logger would add a line for each stream. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- Membership also logs addresses that remoting rejects, and nodes that are unreachable. -->
  <logger name="org.apache.pekko.remote.artery.InboundHandshake" level="ERROR"/>
  <logger name="org.apache.pekko.remote.artery.Association" level="ERROR"/>
  <!-- A node that returns after it was declared lost logs that once. This logger would add a line for each message. -->
  <logger name="org.apache.pekko.remote.artery.ArteryTransport" level="ERROR"/>
  <!-- A restarted node cannot join Pekko Cluster while a member is down. Pekko would log that every two seconds. -->
  <turboFilter class="ch.qos.logback.classic.turbo.MarkerFilter">
    <marker>pekkoJoinFailed</marker>
    <onMatch>DENY</onMatch>
  </turboFilter>
  <root level="WARN">
    <appender-ref ref="text"/>
  </root>
</configuration>
