<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-system</artifactId>
    <version>${revision}</version>
    <relativePath>../testkit-system/pom.xml</relativePath>
  </parent>

  <artifactId>testkit-toy</artifactId>
  <name>testkit-toy</name>
  <description>The smallest whole system: three nodes that replicate a map. A new system begins as a copy of this module.</description>

  <properties>
    <module.name>io.embeddedcluster.toy</module.name>
    <!-- The toy has no public class. A system for users sets maven.deploy.skip to false instead. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>
</project>
