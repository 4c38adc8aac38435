# JitPack builds a tag or a commit with these commands, and sets VERSION. See docs/setup.md.
jdk:
  - openjdk25
install:
  # JitPack has Maven 3.6.1, which is too old for our plugins. This old plugin fetches a newer Maven.
  - mvn -B -N org.apache.maven.plugins:maven-dependency-plugin:3.3.0:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=target
  - target/apache-maven-3.10.3/bin/mvn -B install -Dmaven.test.skip -Drevision=$VERSION
