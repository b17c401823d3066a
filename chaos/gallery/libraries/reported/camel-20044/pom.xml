<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark.gallery</groupId>
    <artifactId>reported</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>camel-20044</artifactId>
  <url>https://github.com/apache/camel/pull/11959</url>
  <description>With breakOnFirstError, a failure commits the last offset of another partition, which skips or repeats records.</description>

  <properties>
    <!-- These two are old on purpose: a release with the bug, and one with its mend. -->
    <bug.version>4.1.0</bug.version>
    <mended.version>4.3.0</mended.version>
    <latest.version>4.22.3</latest.version>
    <half>unseen</half>
    <found>false</found>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.camel</groupId>
      <artifactId>camel-kafka</artifactId>
      <version>${library.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId>
      <artifactId>camel-core-engine</artifactId>
      <version>${library.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId>
      <artifactId>camel-core-languages</artifactId>
      <version>${library.version}</version>
    </dependency>
  </dependencies>
</project>
