package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests an input topic to which other producers write too, including records with plain numbers. */
@Timeout(300)
class SharedInputIT {
    private static final int RECORDS_OF_OTHERS = 200;

    private Cluster cluster;

    @BeforeEach
    void startCluster() {
        cluster = Cluster.builder()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders", topic -> topic.partitions(2))
                .topic("bills")
                .start();
        sendOfOthers(0, RECORDS_OF_OTHERS);
    }

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    void numbersThatAreThereAlreadyAreNotTakenForDuplicates() throws Exception {
        ExactlyOnceVerdict verdict =
                check(RightPipelines.plainTransactionalLoop()).verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
        assertThat(verdict.summary()).contains(RECORDS_OF_OTHERS + " records of others in the input");
    }

    @Test
    void commitBeforeProcessingIsConvictedBehindABacklogOfOthers() throws Exception {
        ExactlyOnceVerdict verdict = check(WrongLoops.commitsBeforeProcessingAndLives())
                .withoutTransactions()
                .verdict();

        assertThat(verdict.kinds()).as(verdict.report()).contains(Kind.LOST);
    }

    @Test
    void othersThatUseTheNumbersOfTheRunAreRefused() {
        assertThatThrownBy(() -> check(RightPipelines.plainTransactionalLoop())
                        .kills(0)
                        .during(run -> sendOfOthers(RECORDS_OF_OTHERS, 1))
                        .verdict())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(
                        "Topic [orders] has records that this run did not write", "numbers, 200 to", "inputRecord()");
    }

    private ExactlyOnce check(Body body) {
        return ExactlyOnce.on(cluster)
                .from("orders")
                .to("bills")
                .group("billing")
                .records(40)
                .kills(2)
                .withoutDisturbances()
                .pipeline(1, instance -> new Application(instance, body).politely());
    }

    private void sendOfOthers(int first, int count) {
        try (Producer<String, String> others = cluster.clients().producer(String.class, String.class)) {
            for (int number = first; number < first + count; number++) {
                others.send(new ProducerRecord<>("orders", "key-" + number % 3, Integer.toString(number)));
            }
        }
    }
}
