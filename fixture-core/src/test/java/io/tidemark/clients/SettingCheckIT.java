package io.tidemark.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.evidence.Evidence;
import io.tidemark.state.TimelineEvent;
import io.tidemark.state.TimelineEvent.Kind;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Warns about settings that a client does not know, but not about those that it knows. */
class SettingCheckIT {
    private static Cluster cluster;

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Producer<String, String> producer(String name, String value) {
        return cluster.clients().producer(String.class, String.class, Map.of(name, value));
    }

    @Test
    void anUnknownSettingIsToldWithTheOneThatWasMeant() {
        producer("linger.msec", "5");

        assertThat(Evidence.of(cluster, "test", null).findings())
                .contains(
                        "The Producer of the test has the setting [linger.msec], which it does not know and ignores; did"
                                + " you mean [linger.ms]?");
    }

    @Test
    void aSettingThatIsOneTypoAwayFromAKnownOneIsRefused() {
        assertThatThrownBy(() -> producer("ack", "1"))
                .hasMessageContainingAll("did you mean [acks]?", "cluster.clientConfig()");
        assertThatThrownBy(() -> producer("linger_ms", "1")).hasMessageContaining("did you mean [linger.ms]?");
        assertThatThrownBy(() -> cluster.clients()
                        .consumer(String.class, String.class, Map.of("isolation.levle", "read_committed")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("did you mean [isolation.level]?");
    }

    @Test
    void aSettingOfAnotherKindOfClientIsUnknown() {
        producer("max.poll.records", "5");

        assertThat(warnings()).anySatisfy(text -> assertThat(text).contains("[max.poll.records]"));
    }

    @Test
    void knownSettingsAndThoseOfTheUsersOwnClassesAreNot() {
        producer("batch.size", "0");
        cluster.clients()
                .producer(
                        String.class,
                        String.class,
                        Map.of("value.serializer", WithSetting.class.getName(), "shouts.how.loud", "very"));
        Consumer<String, String> consumer =
                cluster.clients().consumer(String.class, String.class, Map.of("max.poll.records", "1"));

        assertThat(consumer.subscription()).isEmpty();
        assertThat(warnings())
                .noneMatch(
                        text -> text.contains("batch.size") || text.contains("shouts.") || text.contains("Consumer"));
    }

    private static List<String> warnings() {
        return cluster.timeline().stream()
                .filter(event -> event.kind() == Kind.WARNING)
                .map(TimelineEvent::toString)
                .toList();
    }

    /** A serializer that reads a setting unknown to Kafka's clients. */
    public static class WithSetting extends StringSerializer {
        @Override
        public void configure(Map<String, ?> configs, boolean isKey) {
            assertThat(configs.get("shouts.how.loud")).isEqualTo("very");
        }
    }
}
