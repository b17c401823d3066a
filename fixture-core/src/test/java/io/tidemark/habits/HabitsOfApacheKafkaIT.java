package io.tidemark.habits;

import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.settings.BackendType;
import io.tidemark.settings.Habit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Apache Kafka shows each habit by itself. No request and no answer is changed here. */
@Tag("slow")
@Isolated("the start of processes of Apache Kafka keeps two cores busy")
class HabitsOfApacheKafkaIT extends HabitEffects {
    @Override
    BackendType backend() {
        return BackendType.APACHE_KAFKA;
    }

    @Override
    Map<String, String> prepare(Habit habit) {
        return switch (habit) {
            case ONE_RECORD_PER_POLL -> Map.of("max.partition.fetch.bytes", "1");
            case EMPTY_POLLS -> Map.of("fetch.min.bytes", "10000", "fetch.max.wait.ms", "3000");
            default -> Map.of();
        };
    }

    @Override
    void cause(Habit habit) throws Exception {
        switch (habit) {
            case ONE_RECORD_PER_POLL, SMALL_BATCHES -> producer.flush();
            case OFFSET_GAPS ->
                cluster.transactions()
                        .open("another", cluster.partition(topic, 0), "aborted")
                        .abort();
            case REBALANCES -> letAnotherMemberJoin();
            case REDELIVERY -> endTheSessionDuringTheNextCommit();
            case RETRIABLE_ERRORS, MOVING_LEADERS -> {
                cluster.leadership().move(topic, 0);
                cluster.awaitHealthy(SOON);
            }
            case LATE_ANSWERS -> {
                cluster.broker(2).pause();
                CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS).execute(cluster.broker(2)::resume);
            }
            case EMPTY_POLLS -> throw new IllegalArgumentException("The settings are the cause");
        }
    }

    /**
     * The session must not end before the consumer has sent its commit. With the consumer protocol, a heartbeat in between
     * would take the partitions away, and the consumer would have nothing to commit.
     */
    private void endTheSessionDuringTheNextCommit() {
        cluster.requests().on(ApiKey.OFFSET_COMMIT).group(topic).intercept(message -> {
            if (message.body() instanceof OffsetCommitRequest) {
                cluster.groups().expireMember(topic, topic);
            }
        });
    }

    private void letAnotherMemberJoin() {
        Consumer<String, String> another = consumer(Map.of("client.id", "another"));
        await("a second member").atMost(SOON).until(() -> {
            another.poll(Duration.ofMillis(50));
            return cluster.group(topic).snapshot().members().size() == 2;
        });
    }
}
