import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.tidemark.Cluster;
import io.tidemark.security.Security;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The project has no Jackson. Maven takes SLF4J 1.7 from kafka-clients, and Gradle takes SLF4J 2 from Logback. */
class LackingTest {
    @Test
    void tokenLoginWorksAndTheStartNamesWhatTheApplicationLacks() throws Exception {
        PrintStream console = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true));
        try (Cluster cluster =
                Cluster.builder().security(Security.OAUTHBEARER).topic("orders").start()) {
            cluster.clients()
                    .producer(String.class, String.class)
                    .send(new ProducerRecord<>("orders", "placed"))
                    .get();
        } finally {
            System.setErr(console);
        }

        // Under Gradle, warnings go past System.err to the console of the process.
        if (System.getProperty("org.gradle.test.worker") == null) {
            assertThat(printed.toString()).contains("<artifactId>jackson-databind<", "<artifactId>slf4j-api<");
        } else {
            assertThat(LoggerFactory.getILoggerFactory()).isInstanceOf(LoggerContext.class);
        }
    }
}
