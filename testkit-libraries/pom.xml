<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-bundle</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../build-support/testkit-bundle/pom.xml</relativePath>
  </parent>
  <artifactId>testkit-libraries</artifactId>
  <name>testkit-libraries</name>
  <description>Netty, Gson and RE2/J in packages of the testkit, so that they never meet the user's own versions.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <module.name>io.embeddedcluster.libraries</module.name>
  </properties>

  <!-- The published POM lacks these. In this build and in an IDE they reach each module, because the compiler's classes need them. -->
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>link</id>
            <phase>generate-resources</phase>
            <configuration>
              <mainClass>io.embeddedcluster.codegen.RelocateLibraries</mainClass>
              <includeProjectDependencies>true</includeProjectDependencies>
              <arguments>
                <argument>${private.packages}</argument>
                <argument>${bundle.resources}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Never runs here. Its dependency alone makes the reactor build the module with the build steps first. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>bundle</id>
            <phase>none</phase>
          </execution>
        </executions>
        <dependencies>
          <dependency>
            <groupId>io.embeddedcluster</groupId>
            <artifactId>testkit-codegen</artifactId>
            <version>${project.version}</version>
          </dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <compress>true</compress>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
