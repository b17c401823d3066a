<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>spring-kafka-3019</artifactId>
  <url>https://github.com/spring-projects/spring-kafka/issues/3019</url>
  <description>If the commit before a failed record of a batch fails too, the consumer does not seek back and skips the rest of the batch.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>3.1.2</bug.version>
    <mended.version>3.1.3</mended.version>
    <latest.version>4.2.1</latest.version>
    <!-- A client of the time of these releases. -->
    <kafka.clients.version>3.6.2</kafka.clients.version>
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

  <profiles>
    <profile>
      <id>latest</id>
      <properties>
        <kafka.clients.version>4.4.0</kafka.clients.version>
      </properties>
    </profile>
  </profiles>
</project>
