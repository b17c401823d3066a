<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId><artifactId>postgresql</artifactId><version>1</version>
  <description>Tests a Spring Boot listener that writes to PostgreSQL. It needs Docker or another container engine.</description>
  <properties><java.version>25</java.version></properties>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>org.mockito</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.tidemark</groupId><artifactId>tidemark-fixture-spring</artifactId>
      <version>0.1.0-SNAPSHOT</version><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope>
    </dependency>
    <!-- Spring Boot 3.5 has Testcontainers 1. There, this artifact is "postgresql", and its class is
         org.testcontainers.containers.PostgreSQLContainer<?>. -->
    <dependency>
      <groupId>org.testcontainers</groupId><artifactId>testcontainers-postgresql</artifactId><scope>test</scope>
    </dependency>
  </dependencies>
</project>
