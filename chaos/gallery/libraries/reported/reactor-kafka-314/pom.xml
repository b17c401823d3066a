<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>reactor-kafka-314</artifactId>
  <url>https://github.com/reactor/reactor-kafka/issues/314</url>
  <description>A commit during a cooperative rebalance is not retried but ends the flux, so nothing more is received.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>1.3.15</bug.version>
    <mended.version>1.3.16</mended.version>
    <latest.version>1.3.25</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.3.2</kafka.clients.version>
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
