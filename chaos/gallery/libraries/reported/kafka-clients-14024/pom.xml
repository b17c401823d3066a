<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>kafka-clients-14024</artifactId>
  <url>https://github.com/apache/kafka/pull/12349</url>
  <description>A cooperative consumer with auto-commit keeps committing instead of joining, so a rebalance lasts until its timeout.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>3.2.0</bug.version>
    <mended.version>3.2.1</mended.version>
    <latest.version>4.4.0</latest.version>
    <kafka.clients.version>${library.version}</kafka.clients.version>
    <half>first</half>
    <found>false</found>
  </properties>
</project>
