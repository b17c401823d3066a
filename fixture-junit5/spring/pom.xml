<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tidemark-fixture-spring</artifactId>
  <name>Tidemark for Spring tests</name>
  <description>@KafkaCluster on Spring tests: a cluster lives as long as the cached application context that uses it.</description>

  <properties>
    <module.name>io.tidemark.spring</module.name>
    <release.skip>false</release.skip>
    <!-- The oldest Spring Boot that is tested. A user brings any version; see the profile newest-boot for the other end. -->
    <spring.boot.version>3.5.16</spring.boot.version>
    <spring.kafka.group>org.springframework.kafka</spring.kafka.group>
    <spring.kafka.artifact>spring-kafka</spring.kafka.artifact>
    <spring.r2dbc.artifact>spring-boot-autoconfigure</spring.r2dbc.artifact>
    <!-- Those of that Spring Boot. -->
    <cloud.stream.version>4.3.0</cloud.stream.version>
    <kafka.clients.version>3.9.2</kafka.clients.version>
    <junit.version>5.12.2</junit.version>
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
      <artifactId>tidemark-fixture-junit5</artifactId>
    </dependency>
    <!-- The user's version. -->
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-context</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- Only SpringBootPipeline uses these four. -->
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-chaos</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>${spring.kafka.group}</groupId>
      <artifactId>${spring.kafka.artifact}</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-schema-registry</artifactId>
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
      <!-- The newest Spring Boot, whose Kafka support is a starter of its own: -Dnewest.boot -->
      <id>newest-boot</id>
      <activation>
        <property>
          <name>newest.boot</name>
        </property>
      </activation>
      <properties>
        <spring.boot.version>4.2.0</spring.boot.version>
        <spring.kafka.group>org.springframework.boot</spring.kafka.group>
        <spring.kafka.artifact>spring-boot-starter-kafka</spring.kafka.artifact>
        <spring.r2dbc.artifact>spring-boot-r2dbc</spring.r2dbc.artifact>
        <cloud.stream.version>5.0.0</cloud.stream.version>
        <kafka.clients.version>4.4.0</kafka.clients.version>
        <junit.version>6.1.3</junit.version>
      </properties>
    </profile>
    <profile>
      <!-- For the test OptionalLibraries. All other tests show that the module works without these. -->
      <id>optional-libraries</id>
      <dependencies>
        <dependency>
          <groupId>org.springframework.cloud</groupId>
          <artifactId>spring-cloud-stream-binder-kafka</artifactId>
          <version>${cloud.stream.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-data-redis</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>${spring.r2dbc.artifact}</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.postgresql</groupId>
          <artifactId>r2dbc-postgresql</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
