<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tidemark-sample-spring</artifactId>
  <name>Tidemark with Spring Boot</name>
  <description>A Spring Boot application under @SpringBootTest, with JUnit 5 and 4, TestNG and Cucumber. Built by -Pframeworks only.</description>

  <properties>
    <module.name>io.tidemark.samples.spring</module.name>
    <maven.compiler.release>25</maven.compiler.release>
    <spring.boot.version>4.2.1</spring.boot.version>
    <!-- What that version of Spring Boot stands on. -->
    <kafka.clients.version>4.4.0</kafka.clients.version>
    <junit.version>6.1.3</junit.version>
    <cucumber.version>8.1.0</cucumber.version>
    <testng.engine.version>1.1.1</testng.engine.version>
    <spring.kafka.group>org.springframework.boot</spring.kafka.group>
    <spring.kafka.artifact>spring-boot-starter-kafka</spring.kafka.artifact>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring.boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-fixture-spring</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>${spring.kafka.group}</groupId>
      <artifactId>${spring.kafka.artifact}</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- JUnit 4, TestNG and Cucumber, each as an engine of the JUnit Platform. -->
    <dependency>
      <groupId>org.junit.vintage</groupId>
      <artifactId>junit-vintage-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.support</groupId>
      <artifactId>testng-engine</artifactId>
      <version>${testng.engine.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testng</groupId>
      <artifactId>testng</artifactId>
      <version>7.13.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-suite</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-java</artifactId>
      <version>${cucumber.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-spring</artifactId>
      <version>${cucumber.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.cucumber</groupId>
      <artifactId>cucumber-junit-platform-engine</artifactId>
      <version>${cucumber.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Shows that Tidemark supports Spring Boot 3.5, with the engines that run on its JUnit 5. -->
      <id>boot3</id>
      <properties>
        <spring.boot.version>3.5.16</spring.boot.version>
        <kafka.clients.version>3.9.2</kafka.clients.version>
        <junit.version>5.12.2</junit.version>
        <cucumber.version>7.23.0</cucumber.version>
        <testng.engine.version>1.0.6</testng.engine.version>
        <spring.kafka.group>org.springframework.kafka</spring.kafka.group>
        <spring.kafka.artifact>spring-kafka</spring.kafka.artifact>
      </properties>
    </profile>
  </profiles>
</project>
