<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>flink-35749</artifactId>
  <url>https://github.com/apache/flink-connector-kafka/pull/107</url>
  <description>KafkaSink swallows the failure of a send between two checkpoints, and the next checkpoint passes that record.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>3.2.0-1.19</bug.version>
    <mended.version>3.3.0-1.19</mended.version>
    <latest.version></latest.version>
    <flink.version>1.19.3</flink.version>
    <kafka.clients.version>3.4.0</kafka.clients.version>
    <half>unseen</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-connector-base</artifactId>
      <version>${flink.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-streaming-java</artifactId>
      <version>${flink.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.flink</groupId>
      <artifactId>flink-clients</artifactId>
      <version>${flink.version}</version>
    </dependency>
  </dependencies>
</project>
