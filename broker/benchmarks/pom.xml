<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tidemark-benchmarks</artifactId>
  <name>Tidemark benchmarks</name>
  <description>Measures Tidemark and Apache Kafka in one run. Each profile has its own source folder.</description>

  <properties>
    <module.name>io.tidemark.benchmarks</module.name>
    <!-- Of everything of Apache Kafka's on this module's class path. -->
    <beside.kafka.version>${kafka.version}</beside.kafka.version>
    <maven.test.skip>false</maven.test.skip>
    <skipTests>true</skipTests>
    <bench.forks>3</bench.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.tidemark</groupId>
      <artifactId>tidemark-fixture-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${beside.kafka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${beside.kafka.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${bench.sources}</source>
                <!-- The compiler takes from here what the benchmarks use, such as the servers in processes. -->
                <source>../comparisons/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <testIncludes>
            <testInclude>**/*Benchmark.java</testInclude>
            <testInclude>**/*bench/*.java</testInclude>
            <testInclude>**/failover/*.java</testInclude>
          </testIncludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>benchmark</id>
            <phase>integration-test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <commandlineArgs>-Dorg.slf4j.simpleLogger.defaultLogLevel=error -classpath %classpath ${bench.main} ${bench.arguments}</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -q -Pbench: the same steps on ours and on Apache Kafka's test kit, in one run. -->
      <id>bench-clusters</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <properties>
        <!-- The newest whose test kit runs from published jars alone: later ones make TLS keys with classes that are not
             published, which would also be measured. -->
        <beside.kafka.version>4.3.1</beside.kafka.version>
        <bench.warm.rounds>5</bench.warm.rounds>
        <!-- What each round under load writes. With 0, only starts and failovers are measured. -->
        <bench.megabytes>50</bench.megabytes>
        <!-- Or io.tidemark.beside.bench.JoinBenchmark: the first record of a new consumer, by group protocol. -->
        <bench.main>io.tidemark.beside.bench.Benchmark</bench.main>
        <bench.sources>src/bench/java</bench.sources>
        <bench.arguments>${bench.forks} ${bench.warm.rounds} "Apache Kafka ${beside.kafka.version}" ${bench.megabytes}</bench.arguments>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-test-common-runtime</artifactId>
          <version>${beside.kafka.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- mvn -q -Pbench,bench-log: the same records through our log and through Apache Kafka's UnifiedLog, in one run. -->
      <id>bench-log</id>
      <properties>
        <!-- What to measure: all, or a part of the name, such as append, read, lookup or recovery. -->
        <bench.select>all</bench.select>
        <!-- wall, or cpu for the time of the measuring thread alone, where the machine has other work to do. -->
        <bench.clock>wall</bench.clock>
        <bench.folder>${project.build.directory}/bench-log</bench.folder>
        <bench.main>io.tidemark.beside.logbench.LogBenchmark</bench.main>
        <bench.sources>src/bench-log/java</bench.sources>
        <bench.arguments>${bench.forks} "${bench.select}" "${bench.folder}" ${bench.clock} ${beside.kafka.version}</bench.arguments>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q -Pbench,bench-failover: from a leader's death to the next acknowledged write, on ours and on Apache Kafka. -->
      <id>bench-failover</id>
      <properties>
        <bench.kills>20</bench.kills>
        <!-- Or io.tidemark.beside.LargeRequestBenchmark: one request of 200 MiB, beside another client. -->
        <bench.main>io.tidemark.beside.failover.FailoverBenchmark</bench.main>
        <bench.sources>src/bench-failover/java</bench.sources>
        <bench.arguments>${bench.kills} ${beside.kafka.version}</bench.arguments>
      </properties>
    </profile>
  </profiles>
</project>
