<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.embeddedcluster</groupId>
    <artifactId>testkit-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>testkit-bundle</artifactId>
  <packaging>pom</packaging>
  <name>testkit-bundle</name>
  <description>The parent of each module that carries the jars of a broker as resources, so that they stay off the user's class path.</description>

  <properties>
    <bundle.resources>${project.build.directory}/generated-resources</bundle.resources>
    <bundle.folder>${bundle.resources}/META-INF/${project.artifactId}</bundle.folder>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>${bundle.resources}</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <targetPath>META-INF</targetPath>
        <includes>
          <include>LICENSE</include>
          <include>NOTICE</include>
        </includes>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <executions>
            <execution>
              <!-- The unchanged jars, and the list of their names. -->
              <id>bundle</id>
              <phase>generate-resources</phase>
              <goals>
                <goal>copy-dependencies</goal>
                <goal>build-classpath</goal>
              </goals>
              <configuration>
                <silent>true</silent>
                <outputDirectory>${bundle.folder}</outputDirectory>
                <outputFile>${bundle.folder}/jars.txt</outputFile>
                <prefix>META-INF/${project.artifactId}</prefix>
                <fileSeparator>/</fileSeparator>
                <pathSeparator>,</pathSeparator>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- The jars are compressed already. -->
            <compress>false</compress>
            <manifestEntries>
              <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
