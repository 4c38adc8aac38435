<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.embeddedcluster</groupId>
  <artifactId>testkit-parent</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Embedded Cluster Testkit</name>
  <description>In-JVM message brokers and quorum nodes with fault injection, for JUnit 5 tests.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- The profile "release" demands these values. The POMs of other builds leave them out. -->
  <url>${release.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false"
       child.scm.developerConnection.inherit.append.path="false">
    <url>${release.url}</url>
    <connection>scm:git:${release.url}</connection>
    <developerConnection>scm:git:${release.url}</developerConnection>
  </scm>
  <developers>
    <developer>
      <name>${release.developer}</name>
      <url>${release.url}</url>
    </developer>
  </developers>

  <!-- The profile "all" adds the modules of the folder verification, which download real servers. -->
  <modules>
    <module>build-support/testkit-codegen</module>
    <module>testkit-agent</module>
    <module>testkit-libraries</module>
    <module>testkit-runtime</module>
    <module>testkit-explore</module>
    <module>testkit-core</module>
    <module>testkit-junit5</module>
    <module>testkit-schema-registry</module>
    <module>testkit-spring</module>
    <module>testkit-examples</module>
    <module>testkit-redis</module>
    <module>testkit-rabbitmq</module>
    <module>testkit-jms-artemis</module>
    <module>testkit-jms-classic</module>
    <module>testkit-jms</module>
    <module>testkit-rocketmq</module>
    <module>testkit-zeromq</module>
    <module>testkit-sql</module>
    <module>testkit-drop-in</module>
    <module>testkit-all</module>
    <module>testkit-bom</module>
    <module>build-support/testkit-bundle</module>
    <module>build-support/testkit-system</module>
    <module>build-support/testkit-test-support</module>
    <module>build-support/testkit-toy</module>
  </modules>

  <properties>
    <!-- The version of all modules. A team sets its own version with -Drevision: see docs/setup.md. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <!-- Switched on again in what is published. -->
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- What a published POM does with the address and the developer of the project. -->
    <published.origin>remove</published.origin>

    <!-- The message schemas that the wire codec is generated from. Independent of any client that a user runs. -->
    <kafka.schema.version>4.4.0</kafka.schema.version>
    <kafka.schema.count>203</kafka.schema.count>
    <!-- The real clients that our own tests use. -->
    <kafka.client.version>4.4.0</kafka.client.version>
    <!-- This jar also has the server that our quorum imitates, and with which the comparisons run. -->
    <zookeeper.client.version>3.9.6</zookeeper.client.version>
    <curator.version>5.9.0</curator.version>
    <!-- The last line with JedisPooled and JedisSentineled, which we inject. The deep stages also run the newest Jedis. -->
    <jedis.version>7.5.3</jedis.version>
    <amqp.client.version>5.39.0</amqp.client.version>
    <qpid.jms.version>2.11.0</qpid.jms.version>
    <rocketmq.client.version>5.5.1</rocketmq.client.version>
    <grpc.version>1.53.0</grpc.version>
    <pgjdbc.version>42.7.15</pgjdbc.version>
    <h2.version>2.6.260</h2.version>
    <hikari.version>7.1.0</hikari.version>
    <zonky.version>2.2.2</zonky.version>
    <jeromq.version>0.6.0</jeromq.version>
    <!-- The brokers that testkit-jms brings, and the clients of our own tests. -->
    <artemis.version>2.58.0</artemis.version>
    <activemq.version>6.4.1</activemq.version>
    <!-- We compile against Spring Boot 3.5, so that one jar fits Spring Boot 3 and 4. The profile spring-boot-4 has the newest release. -->
    <spring.boot.version>3.5.16</spring.boot.version>
    <spring.version>6.2.19</spring.version>
    <spring.kafka.version>3.3.16</spring.kafka.version>
    <spring.data.redis.version>3.5.13</spring.data.redis.version>
    <spring.lettuce.version>6.6.0.RELEASE</spring.lettuce.version>
    <spring.amqp.version>3.2.12</spring.amqp.version>
    <spring.artemis.group>org.apache.activemq</spring.artemis.group>
    <spring.artemis.version>2.40.0</spring.artemis.version>
    <spring.activemq.client>activemq-client</spring.activemq.client>
    <spring.activemq.version>6.1.8</spring.activemq.version>
    <spring.kafka.client.version>3.9.2</spring.kafka.client.version>

    <netty.version>4.2.22.Final</netty.version>
    <slf4j.version>2.0.20</slf4j.version>
    <micrometer.version>1.18.1</micrometer.version>
    <awaitility.version>4.4.1</awaitility.version>
    <gson.version>2.15.0</gson.version>
    <re2j.version>1.9</re2j.version>
    <toxiproxy.version>2.1.11</toxiproxy.version>
    <picocli.version>4.7.7</picocli.version>
    <jspecify.version>1.0.1</jspecify.version>
    <!-- We compile against JUnit 5, so that the extension runs on JUnit 5 and 6. -->
    <junit.version>5.14.4</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <!-- Stays as it is: later versions print text of their own into the output of tests. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.1</archunit.version>
    <jackson.version>2.23.1</jackson.version>
    <asm.version>9.11.1</asm.version>
    <commonmark.version>0.33.0</commonmark.version>

    <!-- The classes that the jar contains and the tests run. A module with the build step "link" names the result of this step. -->
    <published.classes>${project.build.outputDirectory}</published.classes>
    <!-- The libraries that testkit-libraries has under other names. The build step "link" makes a module use these names. -->
    <private.packages>io.netty,com.google.gson,com.google.re2j,org.objectweb.asm</private.packages>

    <!-- classfile: ZooKeeper's jar names annotations that it does not bring. -->
    <compiler.lint>-Xlint:all,-processing,-requires-automatic,-exports,-classfile</compiler.lint>
    <!-- InvalidBlockTag does not know @spec; FutureReturnValueIgnored fires at each channel operation of Netty;
         DefaultLocale is off unless asked for. -->
    <error-prone.options>-XepExcludedPaths:.*/generated-sources/.* -XepDisableWarningsInGeneratedCode -Xep:InvalidBlockTag:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:DefaultLocale:WARN</error-prone.options>
    <error-prone.version>2.54.0</error-prone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- The profiles "lint" and "release" name a phase. -->
    <javadoc.phase>none</javadoc.phase>
    <empty.javadoc.phase>none</empty.javadoc.phase>

    <!-- Switched off where the tests run against a newer JUnit, whose deprecations are not ours to mend. -->
    <build.failOnWarning>true</build.failOnWarning>
    <!-- These tests take long, or need more than a JDK. build-support/README.md says which stage of .ci/run has them. -->
    <test.excludedGroups>slow,simulation,seeds,soak,comparison,redis-server,rabbitmq-server,amqp-clients,zeromq-clients,registry-clients,sql-servers,browser,python</test.excludedGroups>
    <!-- Tests wait more than they compute: the second compiler would cost more than it saves. -->
    <test.argLine>-XX:TieredStopAtLevel=1</test.argLine>
    <!-- So many test classes run at a time. -->
    <test.parallelism>4</test.parallelism>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.ow2.asm</groupId>
        <artifactId>asm-bom</artifactId>
        <version>${asm.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-libraries</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-explore</artifactId>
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
        <artifactId>testkit-schema-registry</artifactId>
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
        <artifactId>testkit-rocketmq</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-zeromq</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-sql</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-spring</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.embeddedcluster</groupId>
        <artifactId>testkit-test-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>luajava</artifactId>
        <version>4.1.0</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>lua51</artifactId>
        <version>4.0.2</version>
      </dependency>
      <dependency>
        <groupId>party.iroiro.luajava</groupId>
        <artifactId>lua51-platform</artifactId>
        <version>4.0.2</version>
        <classifier>natives-desktop</classifier>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-simple</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>eu.rekawek.toxiproxy</groupId>
        <artifactId>toxiproxy-java</artifactId>
        <version>${toxiproxy.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
        <scope>provided</scope>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.client.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.client.version}</version>
        <exclusions>
          <exclusion>
            <groupId>ch.qos.logback</groupId>
            <artifactId>*</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-transport-native-epoll</artifactId>
          </exclusion>
          <exclusion>
            <groupId>io.netty</groupId>
            <artifactId>netty-tcnative-boringssl-static</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-client</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-framework</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-recipes</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-x-discovery</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.curator</groupId>
        <artifactId>curator-test</artifactId>
        <version>${curator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- rocketmq-client brings ranges of these versions, for which Maven would ask each repository that a POM names. -->
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-api</artifactId>
        <version>${grpc.version}</version>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-core</artifactId>
        <version>${grpc.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <repositories>
    <repository>
      <!-- One POM that some mirrors of Maven Central lack; it says why. -->
      <id>missing-poms</id>
      <url>file://${maven.multiModuleProjectDirectory}/.mvn/repository</url>
      <releases>
        <checksumPolicy>ignore</checksumPolicy>
      </releases>
      <snapshots>
        <enabled>false</enabled>
      </snapshots>
    </repository>
  </repositories>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/src/main/resources</directory>
      </resource>
      <resource>
        <directory>${project.build.directory}/terms</directory>
      </resource>
    </resources>
    <!-- With "m2e ignore", Eclipse and VS Code leave a step to Maven. See "In an IDE" in build-support/README.md. -->
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
          <configuration>
            <!-- A repository takes a fixed version only once, so a failed build must not leave half of the modules there. -->
            <deployAtEnd>true</deployAtEnd>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <?m2e ignore?>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
          <configuration>
            <classesDirectory>${published.classes}</classesDirectory>
          </configuration>
          <executions>
            <execution>
              <!-- Maven Central demands this jar also from a module without public types. Such a module sets the phase. -->
              <id>empty-javadoc</id>
              <phase>${empty.javadoc.phase}</phase>
              <goals>
                <goal>jar</goal>
              </goals>
              <configuration>
                <classifier>javadoc</classifier>
                <includes>
                  <include>META-INF/NOTICE</include>
                </includes>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- The stand-alone program, beside the library and not in its place: neither the library's jar nor its POM changes. -->
          <?m2e ignore?>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <id>standalone</id>
              <phase>package</phase>
              <goals>
                <goal>shade</goal>
              </goals>
              <configuration>
                <outputFile>${project.build.directory}/${standalone.jar}</outputFile>
                <createDependencyReducedPom>false</createDependencyReducedPom>
                <artifactSet>
                  <!-- The program has testkit-libraries instead. -->
                  <excludes>
                    <exclude>io.netty:*</exclude>
                    <exclude>com.google.*:*</exclude>
                    <exclude>org.ow2.asm:*</exclude>
                  </excludes>
                </artifactSet>
                <filters>
                  <filter>
                    <artifact>*:*</artifact>
                    <excludes>
                      <exclude>META-INF/*.SF</exclude>
                      <exclude>META-INF/*.DSA</exclude>
                      <exclude>META-INF/*.RSA</exclude>
                      <exclude>META-INF/MANIFEST.MF</exclude>
                      <exclude>META-INF/INDEX.LIST</exclude>
                      <exclude>META-INF/versions/*/module-info.class</exclude>
                      <exclude>META-INF/maven/**</exclude>
                      <exclude>module-info.class</exclude>
                      <!-- These names collide. The build step "program" gives each library a folder for them. -->
                      <exclude>LICENSE*</exclude>
                      <exclude>NOTICE*</exclude>
                      <exclude>META-INF/LICENSE*</exclude>
                      <exclude>META-INF/NOTICE*</exclude>
                      <exclude>META-INF/licenses/**</exclude>
                    </excludes>
                  </filter>
                </filters>
                <transformers>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                    <resource>simplelogger.properties</resource>
                    <file>${maven.multiModuleProjectDirectory}/testkit-runtime/src/standalone/simplelogger.properties</file>
                  </transformer>
                  <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                    <mainClass>${standalone.main}</mainClass>
                    <manifestEntries>
                      <Multi-Release>true</Multi-Release>
                      <!-- For Lua, and for the compression libraries. -->
                      <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    </manifestEntries>
                  </transformer>
                </transformers>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
          <executions>
            <execution>
              <id>program</id>
              <phase>package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <java classname="io.embeddedcluster.codegen.ProgramLicenses" fork="true" failonerror="true">
                    <classpath location="${maven.multiModuleProjectDirectory}/build-support/testkit-codegen/target/classes"/>
                    <arg file="${maven.multiModuleProjectDirectory}"/>
                    <arg file="${project.build.directory}/${standalone.jar}"/>
                    <arg pathref="maven.runtime.classpath"/>
                  </java>
                  <java classname="io.embeddedcluster.codegen.ProgramJar" fork="true" failonerror="true">
                    <classpath location="${maven.multiModuleProjectDirectory}/build-support/testkit-codegen/target/classes"/>
                    <arg file="${maven.multiModuleProjectDirectory}/testkit-runtime/src/standalone/start.sh"/>
                    <arg file="${project.build.directory}/${standalone.jar}"/>
                  </java>
                  <attachartifact file="${project.build.directory}/${standalone.jar}" classifier="standalone" type="jar"/>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <?m2e ignore?>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
          <executions>
            <execution>
              <!-- For the modules whose code runs while a cluster starts, or uses a private library: see LinkClasses. -->
              <id>link</id>
              <phase>process-classes</phase>
              <goals>
                <goal>java</goal>
              </goals>
              <configuration>
                <mainClass>io.embeddedcluster.codegen.LinkClasses</mainClass>
                <includeProjectDependencies>false</includeProjectDependencies>
                <includePluginDependencies>true</includePluginDependencies>
                <additionalClasspathElements>
                  <element>${maven.multiModuleProjectDirectory}/build-support/testkit-codegen/target/classes</element>
                </additionalClasspathElements>
                <arguments>
                  <argument>${project.build.outputDirectory}</argument>
                  <argument>${project.build.directory}/linked-classes</argument>
                  <argument>${private.packages}</argument>
                </arguments>
              </configuration>
            </execution>
          </executions>
          <dependencies>
            <dependency>
              <groupId>org.ow2.asm</groupId>
              <artifactId>asm-commons</artifactId>
              <version>${asm.version}</version>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.9.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <release>${maven.compiler.release}</release>
            <parameters>true</parameters>
          </configuration>
          <executions>
            <execution>
              <!-- Tests are compiled as the tests of users are, without the options of a module. -->
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.self="override"/>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <classesDirectory>${published.classes}</classesDirectory>
            <!-- Tests start tasks of CompletableFuture that wait. On two cores, the JDK gives all such tasks one thread. -->
            <argLine>-XX:+UseSerialGC -Xmx2g -XX:ReservedCodeCacheSize=256m -Xshare:auto --enable-native-access=ALL-UNNAMED -Djava.util.concurrent.ForkJoinPool.common.parallelism=64 ${test.argLine}</argLine>
            <systemPropertyVariables>
              <!-- A buffer that is not released is reported, on the log, with where it was touched; CI looks for it. -->
              <io.netty.leakDetection.level>paranoid</io.netty.leakDetection.level>
              <!-- RocketMQ's clients must neither write into the home of the user nor ask an outside host for a name server. -->
              <rocketmq.log.root>${project.build.directory}/client-logs</rocketmq.log.root>
              <rocketmq.client.logRoot>${project.build.directory}/client-logs</rocketmq.client.logRoot>
              <rocketmq.client.localOffsetStoreDir>${project.build.directory}/client-offsets</rocketmq.client.localOffsetStoreDir>
              <rocketmq.namesrv.domain>127.0.0.1</rocketmq.namesrv.domain>
              <!-- Otherwise each exploration without a find would fill its minute. -->
              <io.embeddedcluster.internal.explore.plan>true</io.embeddedcluster.internal.explore.plan>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <properties>
              <!-- Tests wait more than they compute, so several classes run at a time. A class that needs the JVM for itself is
                   @Isolated. Without max-pool-size, JUnit begins a further class whenever a test waits for a future. -->
              <configurationParameters>
                junit.jupiter.execution.parallel.enabled = true
                junit.jupiter.execution.parallel.mode.classes.default = concurrent
                junit.jupiter.execution.parallel.config.strategy = fixed
                junit.jupiter.execution.parallel.config.fixed.parallelism = ${test.parallelism}
                junit.jupiter.execution.parallel.config.fixed.max-pool-size = ${test.parallelism}
              </configurationParameters>
            </properties>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
          </configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
                <formatJavadoc>false</formatJavadoc>
              </palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>check</goal>
              </goals>
              <phase>verify</phase>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- A published POM has the version as a number, and the module's own dependencies. It has nothing that only this build needs. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
          <configuration>
            <flattenMode>ossrh</flattenMode>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <updatePomFile>true</updatePomFile>
            <pomElements>
              <repositories>remove</repositories>
              <properties>remove</properties>
              <distributionManagement>remove</distributionManagement>
              <url>${published.origin}</url>
              <scm>${published.origin}</scm>
              <developers>${published.origin}</developers>
            </pomElements>
          </configuration>
          <executions>
            <execution>
              <id>published-pom</id>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <phase>verify</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <?m2e ignore?>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <!-- Not "missing": it wants a tag for each parameter, also where the tag could only repeat the name. -->
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <!-- This JVM lives for seconds, so its second compiler would cost more than it saves. -->
            <additionalJOptions>
              <option>-J-XX:TieredStopAtLevel=1</option>
              <option>-J-XX:+UseSerialGC</option>
            </additionalJOptions>
            <notimestamp>true</notimestamp>
            <detectLinks>false</detectLinks>
            <detectOfflineLinks>false</detectOfflineLinks>
            <detectJavaApiLink>false</detectJavaApiLink>
            <excludePackageNames>*.internal.*:*.internal</excludePackageNames>
          </configuration>
          <executions>
            <execution>
              <id>documentation</id>
              <phase>${javadoc.phase}</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <!-- Each jar gets these files. They are copied, because Eclipse refuses a module if a folder above it is a resource. -->
            <?m2e ignore?>
            <id>terms</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/terms/META-INF</outputDirectory>
              <resources>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <includes>
                    <include>LICENSE</include>
                    <include>NOTICE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>environment</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The demo needs no tests, so its build does not even compile them. PowerShell would split the name maven.test.skip. -->
      <id>demo</id>
      <activation>
        <property>
          <name>demo</name>
        </property>
      </activation>
      <properties>
        <maven.test.skip>true</maven.test.skip>
      </properties>
    </profile>
    <profile>
      <!-- Without -Dtest, the output of the tests goes into target/surefire-reports. -->
      <id>quiet</id>
      <activation>
        <property>
          <name>!test</name>
        </property>
      </activation>
      <properties>
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
      </properties>
    </profile>
    <profile>
      <!-- Format, warnings, Error Prone, NullAway and Javadoc: with -Plint, and in the build of the gate. -->
      <id>lint</id>
      <activation>
        <property>
          <name>env.TESTKIT_GATE</name>
          <value>build</value>
        </property>
        <file>
          <missing>${basedir}/target/unaffected</missing>
        </file>
      </activation>
      <properties>
        <javadoc.phase>verify</javadoc.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
          </plugin>
        </plugins>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <showWarnings>true</showWarnings>
                <!-- Only through this interface does javac read -XDprocloader. -->
                <forceLegacyJavacApi>true</forceLegacyJavacApi>
                <failOnWarning>${build.failOnWarning}</failOnWarning>
                <compilerArgs>
                  <arg>${compiler.lint}</arg>
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>-XDprocloader=io.embeddedcluster.codegen.SharedLintLoader</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-Xplugin:ErrorProne ${error-prone.options} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:ExcludedFieldAnnotations=io.embeddedcluster.world.junit.WorldResource</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${error-prone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <!-- Tests hand in nulls on purpose and dereference what they have just asserted. -->
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.self="override">
                      <arg>${compiler.lint}</arg>
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>-XDprocloader=io.embeddedcluster.codegen.SharedLintLoader</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-Xplugin:ErrorProne ${error-prone.options} -Xep:NullAway:OFF</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- With a base, .ci/run puts this file into each module that the change cannot affect. Outside the gate, the file has no effect. -->
      <id>unaffected</id>
      <activation>
        <property>
          <name>env.TESTKIT_GATE</name>
        </property>
        <file>
          <exists>${basedir}/target/unaffected</exists>
        </file>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- The build of the gate only compiles the modules of the folder verification. Later stages bring their servers, and run their tests. -->
      <id>tested-later</id>
      <activation>
        <property>
          <name>env.TESTKIT_GATE</name>
          <value>build</value>
        </property>
        <file>
          <exists>${basedir}/../testkit-parity</exists>
        </file>
      </activation>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- "mvn deploy -Prelease" fills target/release with all that Maven Central demands. See build-support/README.md. -->
      <id>release</id>
      <properties>
        <published.origin>resolve</published.origin>
        <javadoc.phase>verify</javadoc.phase>
        <maven.install.skip>true</maven.install.skip>
      </properties>
      <distributionManagement>
        <repository>
          <id>release</id>
          <url>file://${maven.multiModuleProjectDirectory}/target/release</url>
        </repository>
      </distributionManagement>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>given-at-release-time</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>release.url</property>
                      <regex>https://.+</regex>
                      <message>-Drelease.url is missing (expected: the https address of the project's Git repository)</message>
                    </requireProperty>
                    <requireProperty>
                      <property>release.developer</property>
                      <message>-Drelease.developer is missing (expected: the name of the publisher)</message>
                    </requireProperty>
                    <requireProperty>
                      <property>gpg.keyname</property>
                      <message>-Dgpg.keyname is missing (expected: the id of the key that signs the release)</message>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>3.2.8</version>
            <executions>
              <execution>
                <id>signatures</id>
                <!-- In the phase "verify", this step would come before the jars with sources and Javadoc. -->
                <phase>install</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- What only CI needs: real servers beside ours, other frameworks, the benchmark. -->
      <id>all</id>
      <activation>
        <property>
          <name>env.TESTKIT_GATE</name>
          <value>build</value>
        </property>
      </activation>
      <modules>
        <module>verification/testkit-frameworks</module>
        <module>verification/testkit-frameworks-micronaut</module>
        <module>verification/testkit-frameworks-rocketmq</module>
        <module>verification/testkit-connect</module>
        <module>verification/testkit-http</module>
        <module>verification/testkit-real-kafka</module>
        <module>verification/testkit-real-kraft</module>
        <module>verification/testkit-real-rocketmq</module>
        <module>verification/testkit-parity</module>
        <module>verification/testkit-benchmarks</module>
        <module>verification/testkit-apache-tests</module>
        <module>verification/testkit-library-bugs</module>
      </modules>
    </profile>
    <profile>
      <!-- The class paths and the applications that testkit-benchmarks measures. -->
      <id>benchmark</id>
      <modules>
        <module>verification/testkit-benchmarks/peers</module>
        <module>verification/testkit-benchmarks/applications</module>
      </modules>
    </profile>
    <profile>
      <!-- Only for tests that are compiled already. -->
      <id>spring-boot-3.0</id>
      <properties>
        <spring.boot.version>3.0.13</spring.boot.version>
        <spring.version>6.0.14</spring.version>
        <spring.kafka.version>3.0.13</spring.kafka.version>
        <spring.data.redis.version>3.0.12</spring.data.redis.version>
        <spring.lettuce.version>6.2.7.RELEASE</spring.lettuce.version>
        <spring.amqp.version>3.0.10</spring.amqp.version>
        <spring.artemis.version>2.26.0</spring.artemis.version>
        <spring.activemq.client>activemq-client-jakarta</spring.activemq.client>
        <spring.activemq.version>5.18.6</spring.activemq.version>
        <spring.kafka.client.version>3.3.2</spring.kafka.client.version>
      </properties>
    </profile>
    <profile>
      <id>spring-boot-3.2</id>
      <properties>
        <spring.boot.version>3.2.12</spring.boot.version>
        <spring.version>6.1.15</spring.version>
        <spring.kafka.version>3.1.10</spring.kafka.version>
        <spring.data.redis.version>3.2.12</spring.data.redis.version>
        <spring.lettuce.version>6.3.2.RELEASE</spring.lettuce.version>
        <spring.amqp.version>3.1.8</spring.amqp.version>
        <spring.artemis.version>2.31.2</spring.artemis.version>
        <spring.activemq.client>activemq-client-jakarta</spring.activemq.client>
        <spring.activemq.version>5.18.6</spring.activemq.version>
        <!-- The Kafka client stays the one of Spring Boot 3.5, because older clients cannot log in on Java 25. -->
      </properties>
    </profile>
    <profile>
      <id>spring-boot-4</id>
      <properties>
        <spring.boot.version>4.2.1</spring.boot.version>
        <spring.version>7.1.1</spring.version>
        <spring.kafka.version>4.2.1</spring.kafka.version>
        <spring.data.redis.version>4.2.1</spring.data.redis.version>
        <spring.lettuce.version>7.9.0.RELEASE</spring.lettuce.version>
        <spring.amqp.version>4.2.1</spring.amqp.version>
        <spring.artemis.group>org.apache.artemis</spring.artemis.group>
        <spring.artemis.version>2.58.0</spring.artemis.version>
        <spring.activemq.version>6.4.1</spring.activemq.version>
        <spring.kafka.client.version>4.4.0</spring.kafka.client.version>
      </properties>
    </profile>
  </profiles>
</project>
