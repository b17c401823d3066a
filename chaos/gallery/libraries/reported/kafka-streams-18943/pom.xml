<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kafka-streams-18943</artifactId>
  <url>https://github.com/apache/kafka/pull/19164</url>
  <description>If only idle tasks are revoked, the open transaction of the other tasks is committed without their offsets.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>3.9.0</bug.version>
    <mended.version>3.9.1</mended.version>
    <latest.version>4.4.0</latest.version>
    <kafka.clients.version>${library.version}</kafka.clients.version>
    <half>first</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
