<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>testkit-bom</artifactId>
  <packaging>pom</packaging>
  <name>testkit-bom</name>
  <description>The versions of the modules of Embedded Cluster Testkit, to be imported.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-junit5</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-spring</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-redis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-rabbitmq</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-jms</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-jms-artemis</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-jms-classic</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-zeromq</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <!-- Who imports this gets the versions of our modules, and of nothing that the parent names. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>bom</flattenMode>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
