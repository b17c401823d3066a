<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>parallel-consumer-606</artifactId>
  <url>https://github.com/confluentinc/parallel-consumer/issues/606</url>
  <description>Work that was waiting when its partition was revoked stays in the queues, and blocks the records that follow.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>0.5.2.6</bug.version>
    <mended.version>0.5.2.7</mended.version>
    <latest.version>0.5.3.3</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.5.2</kafka.clients.version>
    <half>first</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.confluent.parallelconsumer</groupId>
      <artifactId>parallel-consumer-core</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
