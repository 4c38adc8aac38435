<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>testkit-benchmark-peers</artifactId>
  <packaging>pom</packaging>
  <name>testkit-benchmark-peers</name>
  <description>Writes the class path of each peer: what a project gets that depends on it, and a logger. Not published.</description>

  <modules>
    <module>testkit.xml</module>
    <module>testkit-quorum.xml</module>
    <module>kafka.xml</module>
    <module>processes.xml</module>
    <module>spring.xml</module>
    <module>curator.xml</module>
    <module>testkit-redis.xml</module>
    <module>jedis.xml</module>
    <module>jedis-mock.xml</module>
    <module>testkit-rabbitmq.xml</module>
    <module>amqp-client.xml</module>
    <module>testkit-jms.xml</module>
    <module>artemis.xml</module>
    <module>activemq.xml</module>
    <module>testkit-rocketmq.xml</module>
    <module>rocketmq.xml</module>
    <module>testkit-registry.xml</module>
    <module>apicurio.xml</module>
    <module>testkit-sql.xml</module>
    <module>growth.xml</module>
  </modules>

  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- As in its published POM. -->
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-libraries</artifactId>
        <version>${project.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>class-path</id>
            <phase>package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <outputFile>${project.basedir}/target/${project.artifactId}.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
