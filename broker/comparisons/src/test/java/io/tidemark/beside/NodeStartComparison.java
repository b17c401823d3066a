package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What lets a node of Tidemark and of Apache Kafka 4.4 start, and what stops it. {@code .ci/releases} runs it. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeStartComparison {
    public static final class OneName extends DefaultKafkaPrincipalBuilder {
        public OneName() {
            super(null, null);
        }

        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "inside");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startsUnderTheNameOfItsPrincipalBuilderButNotWithZeroedLeaderEpochs(boolean isKafka, @TempDir Path parent)
            throws Exception {
        List<String> settings = List.of(
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "principal.builder.class=" + OneName.class.getName(),
                "super.users=User:inside");
        try (DataFolder folder = new DataFolder(parent, true, settings)) {
            if (isKafka) {
                folder.formatByKafka();
            }
            try (ServerProcess server = serve(folder, isKafka)) {
                assertThat(write(folder)).isZero();
                server.stop();
            }
            Path epochs = folder.file("orders-0", "leader-epoch-checkpoint");
            Files.write(epochs, new byte[(int) Files.size(epochs)]);

            assertThatThrownBy(() -> serve(folder, isKafka).close())
                    .hasStackTraceContaining("exited with 1")
                    .hasMessageContaining("leader-epoch-checkpoint");
        }
    }

    private static ServerProcess serve(DataFolder folder, boolean isKafka) throws Exception {
        return isKafka ? folder.serveByKafka() : folder.serveByOurs();
    }

    private static long write(DataFolder folder) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", folder.bootstrapServers());
        try (Admin admin = Admin.create(client);
                var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();
            return producer.send(new ProducerRecord<>("orders", "book")).get().offset();
        }
    }
}
