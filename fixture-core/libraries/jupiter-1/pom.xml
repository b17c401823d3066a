<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-libraries</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>tidemark-libraries-jupiter-1</artifactId>
  <name>Tidemark libraries: jupiter 1</name>
  <description>Has no code. Brings the API of JUnit Jupiter unless the project has other versions.</description>

  <properties>
    <module.name>io.tidemark.libraries.jupiter1</module.name>
    <release.skip>false</release.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-libraries-jupiter-2</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>
</project>
