<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>axon-kafka-574</artifactId>
  <url>https://github.com/AxonFramework/extension-kafka/issues/574</url>
  <description>A transactional producer that has failed for good returns to the pool, and nothing is published again.</description>

  <properties>
    <!-- The mend is in 4.12.1, which Maven could not resolve. Without a control, this bug counts in no half. -->
    <bug.version>4.12.0</bug.version>
    <mended.version></mended.version>
    <latest.version>4.12.0</latest.version>
    <half>none</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.axonframework.extensions.kafka</groupId>
      <artifactId>axon-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
