<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-system</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../build-support/testkit-system/pom.xml</relativePath>
  </parent>
  <artifactId>testkit-jms</artifactId>
  <name>testkit-jms</name>
  <description>Artemis and ActiveMQ Classic in the JVM of a test.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <module.name>io.embeddedcluster.jms</module.name>
    <standalone.jar>testkit-jms-standalone.jar</standalone.jar>
    <standalone.main>io.embeddedcluster.jms.internal.launcher.Main</standalone.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.embeddedcluster</groupId>
      <artifactId>testkit-jms-artemis</artifactId>
    </dependency>
    <dependency>
      <groupId>io.embeddedcluster</groupId>
      <artifactId>testkit-jms-classic</artifactId>
    </dependency>
    <!-- The user's client brings one of these. -->
    <dependency>
      <groupId>jakarta.jms</groupId>
      <artifactId>jakarta.jms-api</artifactId>
      <version>3.1.0</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>javax.jms</groupId>
      <artifactId>javax.jms-api</artifactId>
      <version>2.0.1</version>
      <optional>true</optional>
    </dependency>
    <!-- Only to compile the adapters, which run in the class loader of their broker. -->
    <dependency>
      <groupId>org.apache.artemis</groupId>
      <artifactId>artemis-server</artifactId>
      <version>${artemis.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId>
      <artifactId>activemq-broker</artifactId>
      <version>${activemq.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.activemq</groupId>
      <artifactId>activemq-kahadb-store</artifactId>
      <version>${activemq.version}</version>
      <scope>provided</scope>
    </dependency>

    <dependency>
      <groupId>org.apache.artemis</groupId>
      <artifactId>artemis-jakarta-client</artifactId>
      <version>${artemis.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.qpid</groupId>
      <artifactId>qpid-jms-client</artifactId>
      <version>${qpid.jms.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The tests have only clients on their class path, as a user's tests have. -->
          <classpathDependencyExcludes>
            <exclude>org.apache.artemis:artemis-server</exclude>
            <exclude>org.apache.activemq:activemq-broker</exclude>
            <exclude>org.apache.activemq:activemq-kahadb-store</exclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <artifactSet>
            <includes>
              <include>io.embeddedcluster:*</include>
              <include>io.netty:*</include>
              <include>org.slf4j:*</include>
              <include>info.picocli:*</include>
              <include>com.google.code.gson:*</include>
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
