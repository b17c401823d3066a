<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>parallel-consumer-329</artifactId>
  <url>https://github.com/confluentinc/parallel-consumer/issues/329</url>
  <description>A commit while the first record behind a transaction marker is in progress crashes the encoder of offsets, and the consumer ends.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>0.5.1.0</bug.version>
    <mended.version>0.5.2.5</mended.version>
    <latest.version>0.5.3.3</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.1.2</kafka.clients.version>
    <half>first</half>
    <found>true</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.confluent.parallelconsumer</groupId>
      <artifactId>parallel-consumer-core</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
