<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-system</artifactId>
    <version>${revision}</version>
    <relativePath>../build-support/testkit-system/pom.xml</relativePath>
  </parent>
  <artifactId>testkit-zeromq</artifactId>
  <name>testkit-zeromq</name>
  <description>Links between ZeroMQ sockets that know messages.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <module.name>io.embeddedcluster.zeromq</module.name>
    <standalone.jar>testkit-zeromq-standalone.jar</standalone.jar>
    <standalone.main>io.embeddedcluster.zeromq.internal.launcher.Main</standalone.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.zeromq</groupId>
      <artifactId>jeromq</artifactId>
      <version>${jeromq.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <includes>
              <include>io.embeddedcluster:*</include>
              <include>org.slf4j:*</include>
              <include>info.picocli:*</include>
            </includes>
          </artifactSet>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
