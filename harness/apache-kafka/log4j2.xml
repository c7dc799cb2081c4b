<Configuration status="ERROR">
  <Appenders>
    <Console name="stderr" target="SYSTEM_ERR"><PatternLayout pattern="[%d] %p %m (%c)%n"/></Console>
  </Appenders>
  <Loggers>
    <Root level="${sys:kafka.log.level:-WARN}"><AppenderRef ref="stderr"/></Root>
  </Loggers>
</Configuration>
