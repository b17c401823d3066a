package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.internal.SpringClusterOwner;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs Spring Boot tests in a JVM that has only tidemark-fixture-junit5. */
@Tag("slow")
class WithoutThisModuleIT {
    @Test
    void theSecondClassGetsAnApplicationForItsOwnCluster(@TempDir Path folder) throws Exception {
        Path module = Path.of(SpringClusterOwner.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).toAbsolutePath().equals(module))
                .collect(Collectors.joining(File.pathSeparator));
        Path output = folder.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                First.class.getName());
        builder.environment().put("CLASSPATH", classPath);
        Process jvm = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(Files.readString(output, StandardCharsets.ISO_8859_1))
                .contains("Both have passed", "Add io.tidemark:tidemark-fixture-spring");
    }

    @SpringBootTest(
            properties = {
                "spring.kafka.bootstrap-servers=${billing.kafka}",
                "spring.kafka.consumer.bootstrap-servers=${billing.kafka}"
            })
    @KafkaCluster(
            systemProperty = "billing.kafka",
            topics = {@Topic(name = "orders"), @Topic(name = "bills")})
    static class First {
        public static void main(String[] args) {
            try {
                SpringContextsIT.run(2, First.class, Second.class);
                System.out.println("Both have passed");
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                System.exit(1);
            }
        }

        @Test
        void bills(Cluster cluster, Producer<String, String> producer) throws Exception {
            SpringContextsIT.bill("order", cluster, producer);
        }
    }

    static class Second extends First {}
}
