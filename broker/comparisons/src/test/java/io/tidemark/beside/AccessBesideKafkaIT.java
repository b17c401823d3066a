package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccess;
import io.tidemark.broker.access.AccessTable;
import io.tidemark.broker.access.AccessTable.Right;
import io.tidemark.broker.access.AccessTable.Row;
import io.tidemark.broker.access.AccessTrial;
import io.tidemark.security.Security;
import io.tidemark.settings.BackendType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends a request of each API to Apache Kafka, without and with the right that it needs, and compares the answers with
 * the recorded ones. The broker's tests compare Tidemark with the same file. To record the answers of a new version of
 * Kafka or to a new request, run with {@code -Dio.tidemark.golden.write=true}.
 */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AccessBesideKafkaIT {
    private static final Path RECORDED =
            Path.of("../../broker/src/test/resources/io/tidemark/broker/access", AccessTrial.RECORDED);

    @TempDir
    Path jars;

    @Test
    void kafkaAnswersAsRecorded() throws Exception {
        List<String> answers = new ArrayList<>();
        try (KafkaFolder folder = KafkaFolder.in(jars);
                Cluster cluster = Cluster.builder()
                        .backend(BackendType.APACHE_KAFKA)
                        .combined(true)
                        .security(Security.PLAIN)
                        .user(AccessTrial.USER, AccessTrial.PASSWORD)
                        .authorizer()
                        .config("delegation.token.secret.key", "secret")
                        .config("offsets.topic.num.partitions", "1")
                        .config("transaction.state.log.num.partitions", "1")
                        .start()) {
            String address = cluster.broker(1).address();
            AccessTrial trial = new AccessTrial(
                    Integer.parseInt(address.substring(address.indexOf(':') + 1)), rights(cluster.access()));
            trial.prepare();
            for (Row row : AccessTable.rows()) {
                answers.add(trial.line(row));
            }
        }

        if (Boolean.getBoolean("io.tidemark.golden.write")) {
            Files.write(RECORDED, answers);
        }
        assertThat(answers).isEqualTo(Files.readAllLines(RECORDED));
    }

    private static AccessTrial.Rights rights(ClusterAccess access) {
        return new AccessTrial.Rights() {
            @Override
            public void allow(Right right) {
                ClusterAccess.Rule rule = access.allow(AccessTrial.USER, right.operation());
                switch (right.type()) {
                    case TOPIC -> rule.onTopic(right.name());
                    case GROUP -> rule.onGroup(right.name());
                    case USER -> rule.onUser(right.name().substring("User:".length()));
                    case TRANSACTIONAL_ID -> rule.onTransactionalId(right.name());
                    default -> rule.onCluster();
                }
            }

            @Override
            public void revokeAll() {
                access.revokeAll();
            }
        };
    }
}
