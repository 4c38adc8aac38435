<!-- Without this file, RocketMQ's classes write logs into the home of the user. -->
<configuration>
  <root level="off"/>
</configuration>
