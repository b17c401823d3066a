package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.settings.Habit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
@Timeout(300)
class WorstMannersIT {
    @Test
    void failureNamesItsHabitAndOtherTestsOfTheClassGoOn() {
        InnerRun run = InnerRun.with(Habit.PROPERTY, "worst", CountsOffsets.class);

        run.ended(1, 1, 0);
        assertThat(run.failure())
                .hasMessageStartingWith("The test fails only with tidemark.manners=offset-gaps, which")
                .hasMessageContaining("second offset");
    }

    @Test
    void sameTestsPassWithoutHabits() {
        InnerRun.of(CountsOffsets.class).passed(2);
    }

    @Test
    void noHabitIsBlamedForATestThatAlwaysFails() {
        InnerRun.with(Habit.PROPERTY, "worst", AlwaysFails.class)
                .failedAt("fails", "also fails on a cluster without habits");
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class CountsOffsets {
        @RegisterExtension
        static final ClusterExtension KAFKA = ClusterExtension.of(cluster -> {});

        @Test
        void expectsTheNextOffset(Producer<String, String> producer) throws Exception {
            String topic = KAFKA.cluster().createTopic(settings -> {});
            producer.send(new ProducerRecord<>(topic, "first")).get();

            assertThat(producer.send(new ProducerRecord<>(topic, "second"))
                            .get()
                            .offset())
                    .as("second offset")
                    .isEqualTo(1);
        }

        @Test
        @WithoutHabits(Habit.OFFSET_GAPS)
        void isSparedTheGaps(Producer<String, String> producer) throws Exception {
            expectsTheNextOffset(producer);
        }
    }

    @KafkaCluster
    static class AlwaysFails {
        @Test
        void fails() {
            throw new IllegalStateException("a plain bug");
        }
    }
}
