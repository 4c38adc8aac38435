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
  <artifactId>testkit-sql</artifactId>
  <name>testkit-sql</name>
  <description>Links that know the protocols of PostgreSQL, MySQL and MariaDB.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <module.name>io.embeddedcluster.sql</module.name>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.embeddedcluster</groupId>
      <artifactId>testkit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>${pgjdbc.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <version>3.5.11</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.mysql</groupId>
      <artifactId>mysql-connector-j</artifactId>
      <version>9.7.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>6.3.3</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
