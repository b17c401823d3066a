<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>spring-kafka-4708</artifactId>
  <url>https://github.com/spring-projects/spring-kafka/issues/4708</url>
  <description>With asyncAcks, a partition that a consumer keeps in a cooperative rebalance stays paused.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>4.1.0</bug.version>
    <mended.version>4.1.2</mended.version>
    <latest.version>4.2.1</latest.version>
    <half>first</half>
    <found>true</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
