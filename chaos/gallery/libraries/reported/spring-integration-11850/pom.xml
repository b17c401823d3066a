<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>spring-integration-11850</artifactId>
  <url>https://github.com/spring-projects/spring-integration/pull/11850</url>
  <description>An acknowledgment from another thread fails while KafkaMessageSource polls, so a record that is requeued is skipped.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>7.2.0</bug.version>
    <mended.version>7.2.1</mended.version>
    <latest.version>7.2.1</latest.version>
    <half>unseen</half>
    <found>false</found>
    <!-- The mended release also loses records that fail during a rebalance. -->
    <further.bug>true</further.bug>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.integration</groupId>
      <artifactId>spring-integration-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
