<configuration>
    <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder><pattern>%-5level %date %logger{0}: %message%n</pattern></encoder>
    </appender>
    <logger name="org.apache.cassandra.gms" level="INFO" />
    <logger name="org.apache.cassandra.hints" level="INFO" />
    <logger name="org.apache.cassandra.service" level="INFO" />
    <logger name="org.apache.cassandra.transport" level="INFO" />
    <logger name="org.apache.cassandra.service.GCInspector" level="ERROR" />
    <root level="WARN"><appender-ref ref="console" /></root>
</configuration>
