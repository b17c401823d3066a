# A cluster in one container. The build must have made target/tidemark.jar:
#   docker build -t tidemark fixture-core/standalone
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}
COPY target/tidemark.jar /tidemark.jar
# A trial run fills Java's AOT cache, with which the cluster starts sooner. It needs the same options as the later runs.
RUN ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:AOTCacheOutput=/tidemark.aot", "-jar", "/tidemark.jar", \
    "--brokers", "3", "--topic", "orders:3:3", "--stop-with-input"]
EXPOSE 8080 9092
ENTRYPOINT ["java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:AOTCache=/tidemark.aot", "-jar", "/tidemark.jar", \
    "--publish", "localhost:9092", "--http-host", "0.0.0.0", "--http-port", "8080"]
