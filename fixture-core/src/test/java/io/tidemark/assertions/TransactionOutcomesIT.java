package io.tidemark.assertions;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A claim on records ignores aborted transactions, and must hold however the open ones end. */
class TransactionOutcomesIT {
    private static Cluster cluster;

    private final PartitionHandle partition = cluster.partition(cluster.createTopic(topic -> {}), 0);
    private final TopicAssert bills = assertThat(cluster.topic(partition.topic()));

    @BeforeAll
    static void start() {
        cluster = Cluster.builder().start();
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    @Test
    void abortedRecordIsNeitherOutputNorADuplicate() {
        open("shop", "1").abort();

        bills.hasNoRecords().jsonValues().doesNotContain("1");
        bills.readUncommitted().hasValues("1");
        assertThatThrownBy(() -> bills.hasValues("1"))
                .hasMessageContaining("1 record of aborted transactions. To count them, use readUncommitted()");

        open("shop", "1").commit();

        bills.hasNoDuplicateValues().hasValues("1");
    }

    @Test
    void recordOfAnOpenTransactionIsNeitherThereNorAbsent() {
        OpenTransaction shop = open("shop", "1");
        assertThat(cluster.clients()
                        .producer(String.class, String.class)
                        .send(new ProducerRecord<>(partition.topic(), "2")))
                .succeedsWithin(Duration.ofMinutes(1));

        bills.containsValues("2").doesNotContainValues("3").hasNoDuplicateValues();
        for (Runnable claim : List.<Runnable>of(
                () -> bills.hasRecords(2),
                () -> bills.containsValues("1"),
                () -> bills.jsonValues().contains("1"))) {
            assertThatThrownBy(claim::run).hasMessageContainingAll("if they are aborted", "readUncommitted()");
        }
        for (Runnable claim : List.<Runnable>of(
                () -> bills.hasValues("2"),
                () -> bills.doesNotContainValues("1"),
                () -> bills.jsonValues().doesNotContain("1"))) {
            assertThatThrownBy(claim::run).hasMessageContainingAll("if they are committed", "readUncommitted()");
        }

        shop.commit();
        bills.hasValues("1", "2");
    }

    @Test
    void claimOfTheTestMustAlsoHoldIfOnlySomeTransactionsCommit() {
        long first = open("first", "debit").producerId();
        open("second", "credit");
        RecordsAssert<String, String> records = bills.records(String.class, String.class);

        records.satisfy(all -> all.hasSizeLessThan(3));
        assertThatThrownBy(() -> records.satisfy(all -> all.matches(list -> list.size() % 2 == 0)))
                .hasMessageContaining("only those of the producer ids [" + first + "] are committed");
    }

    private OpenTransaction open(String id, String value) {
        return cluster.transactions().open(id + partition.topic(), partition, value);
    }
}
