<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>reactor-kafka-259</artifactId>
  <url>https://github.com/reactor/reactor-kafka/issues/259</url>
  <description>With commits out of order, records that come again after a rebalance stay deferred until the consumer pauses for good.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>1.3.9</bug.version>
    <mended.version>1.3.10</mended.version>
    <latest.version>1.3.25</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.0.2</kafka.clients.version>
    <half>first</half>
    <found>true</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.projectreactor.kafka</groupId>
      <artifactId>reactor-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
