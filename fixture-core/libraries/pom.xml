<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.tidemark</groupId>
    <artifactId>tidemark-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>tidemark-libraries</artifactId>
  <packaging>pom</packaging>
  <name>Tidemark libraries</name>
  <description>The libraries that Tidemark shares with a project, declared so that the project's versions win. See README.md.</description>

  <modules>
    <module>broker-1</module>
    <module>broker-2</module>
    <module>broker-3</module>
    <module>assertions-1</module>
    <module>assertions-2</module>
    <module>assertions-3</module>
    <module>jupiter-1</module>
    <module>jupiter-2</module>
    <module>jupiter-3</module>
  </modules>

  <properties>
    <maven.test.skip>true</maven.test.skip>
    <!-- A comment tells Gradle that an artifact has module metadata. -->
    <flatten.dependency.keepComments>true</flatten.dependency.keepComments>
  </properties>

  <build>
    <resources>
      <resource>
        <directory>..</directory>
        <targetPath>META-INF/${project.artifactId}</targetPath>
        <includes>
          <include>README.md</include>
        </includes>
      </resource>
    </resources>
  </build>

  <profiles>
    <profile>
      <id>gradle-metadata</id>
      <activation>
        <file>
          <exists>${basedir}/module.json</exists>
        </file>
      </activation>
      <build>
        <resources>
          <resource>
            <directory>.</directory>
            <targetPath>META-INF/${project.artifactId}</targetPath>
            <filtering>true</filtering>
            <includes>
              <include>module.json</include>
            </includes>
          </resource>
        </resources>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>gradle-metadata</id>
                <goals>
                  <goal>attach-artifact</goal>
                </goals>
                <configuration>
                  <artifacts>
                    <artifact>
                      <file>${project.build.outputDirectory}/META-INF/${project.artifactId}/module.json</file>
                      <type>module</type>
                    </artifact>
                  </artifacts>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>release</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-jar-plugin</artifactId>
              <executions>
                <execution>
                  <!-- Maven Central demands this file of every jar. -->
                  <id>readme-as-javadoc</id>
                  <goals>
                    <goal>jar</goal>
                  </goals>
                  <configuration>
                    <classifier>javadoc</classifier>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>
