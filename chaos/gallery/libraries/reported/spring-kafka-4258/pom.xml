<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>spring-kafka-4258</artifactId>
  <url>https://github.com/spring-projects/spring-kafka/issues/4258</url>
  <description>With asyncAcks, acknowledgements out of order around a gap in the offsets leave the consumer paused.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>3.3.12</bug.version>
    <!-- The mend in 3.3.13 pauses the consumer in other cases. -->
    <mended.version>3.3.14</mended.version>
    <latest.version>4.2.1</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.8.1</kafka.clients.version>
    <half>first</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>latest</id>
      <properties>
        <kafka.clients.version>4.4.0</kafka.clients.version>
      </properties>
    </profile>
  </profiles>
</project>
