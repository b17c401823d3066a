package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Application.Body;
import io.tidemark.chaos.exactlyonce.Finding.Kind;
import io.tidemark.chaos.internal.engine.injection.Cure;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests promises other than one output for each input record, exactly once. */
@Tag("slow")
@Timeout(300)
@Execution(ExecutionMode.CONCURRENT)
class PromisesIT {
    private final Cluster cluster = Cluster.builder()
            .config("group.min.session.timeout.ms", "500")
            .topic("orders", topic -> topic.partitions(2))
            .topic("returns")
            .topic("bills")
            .topic("letters")
            .start();
    private final ExactlyOnce test =
            ExactlyOnce.on(cluster).from("orders").to("bills").group("billing");

    @AfterEach
    void closeCluster() {
        cluster.close();
    }

    @Test
    @Tag("long")
    void commitAfterTheOutputIsAtLeastOnce() throws Exception {
        test.atLeastOnce()
                .pipeline(1, running(RightPipelines.carefulLoopThatNobodyKills()))
                .verdict()
                .assertHolds();

        List<String> bills = cluster.topic("bills").readCommittedRecords().stream()
                .map(bill -> bill.valueText())
                .toList();
        assertThat(bills).hasSizeGreaterThan(Set.copyOf(bills).size());
    }

    @Test
    @Tag("long")
    void commitBeforeTheOutputIsNotAtLeastOnce() throws Exception {
        test.atLeastOnce().pipeline(1, running(WrongLoops.commitsBeforeProcessingAndLives()));

        assertThat(test.verdict().kinds()).containsExactly(Kind.LOST);
    }

    @Test
    void filterAndSeveralOutputsHoldWithSeveralTopics() throws Exception {
        test.from("orders", "returns")
                .to("bills", "letters")
                .outputs("bills", number -> List.of(number + " net", number + " tax"))
                .outputs("letters", number -> number % 3 == 0 ? List.of(number + " thanks") : List.of());
        Body splitting = transforming((order, producer) -> {
            producer.send(new ProducerRecord<>("bills", order.key(), order.value() + " net"));
            producer.send(new ProducerRecord<>("bills", order.key(), order.value() + " tax"));
            if (Long.parseLong(order.value()) % 3 == 0) {
                producer.send(new ProducerRecord<>("letters", order.key(), order.value() + " thanks"));
            }
        });

        assertThat(test.pipeline(1, running(splitting)).verdict().assertHolds().report())
                .contains("killed after send to letters");
        assertThat(cluster.topic("returns").readCommittedRecords()).isNotEmpty();
    }

    @Test
    void countThatIsNotRolledBackHasAWrongValue() throws Exception {
        test.finalValues(
                orders -> orders.stream().collect(Collectors.toMap(ExactlyOnce.Input::key, order -> 1, Integer::sum)));
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        Body counting = transforming((order, producer) -> producer.send(
                new ProducerRecord<>("bills", order.key(), "" + counts.merge(order.key(), 1, Integer::sum))));

        ExactlyOnceVerdict verdict = test.patience(Duration.ofHours(1))
                .pipeline(1, running(counting))
                .verdict();

        assertThat(verdict.kinds()).containsExactly(Kind.WRONG_VALUE);
        assertThat(verdict.report()).contains("appeared after");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterStageThatReadsUncommittedGetsItsCure(boolean isCured) throws Exception {
        test.pipeline(1, running(RightPipelines.plainTransactionalLoop()))
                .then(
                        "bills",
                        "mailing",
                        1,
                        running(isCured ? RightPipelines.plainTransactionalLoop() : WrongPipelines.readsUncommitted()))
                .to("letters")
                .onlyTrial("a kill after PRODUCE to bills");

        ExactlyOnceVerdict verdict = test.verdict();

        if (isCured) {
            verdict.assertHolds();
        } else {
            assertThat(verdict.findings(Kind.DUPLICATED)).isNotEmpty();
            assertThat(verdict.report())
                    .contains(Cure.READ_COMMITTED_LATER.text("", false))
                    .doesNotContain(Cure.NEXT_OFFSET.text("", false));
        }
    }

    @Test
    void eachApplicationOfAChainIsKilled() throws Exception {
        Pipeline.Factory billing = running(RightPipelines.plainTransactionalLoop());
        Pipeline.Factory mailing = running(RightPipelines.plainTransactionalLoop());
        test.from("orders")
                .pipeline(1, billing)
                .then("bills", "mailing", 1, mailing)
                .to("letters");

        assertThat(test.withoutDisturbances().verdict().assertHolds().report())
                .contains("instance 0 killed after Kafka commit", "instance 1 killed after Kafka commit");
    }

    @Test
    @Tag("long")
    void chainWhoseSecondApplicationReadsAbortedOutputRepeats() throws Exception {
        test.pipeline(1, running(RightPipelines.plainTransactionalLoop()))
                .then("bills", "mailing", 1, running(WrongPipelines.readsUncommitted()))
                .to("letters");

        assertThat(test.verdict().kinds()).contains(Kind.DUPLICATED);
    }

    @Test
    void outputsForAnotherTopicAreRefused() {
        test.outputs("letters", number -> List.of()).pipeline(1, running(started -> {}));

        assertThatThrownBy(test::verdict).hasMessageContainingAll("[letters]", "[bills]");
    }

    private static Pipeline.Factory running(Body body) {
        return instance -> new Application(instance, body);
    }

    private static Body transforming(BiConsumer<ConsumerRecord<String, String>, Producer<String, String>> process) {
        return started -> {
            Producer<String, String> producer = started.transactional();
            Consumer<String, String> consumer = started.consumer(Map.of());
            consumer.subscribe(List.of("orders", "returns"));
            while (!started.isOver()) {
                ConsumerRecords<String, String> records = started.poll(consumer);
                if (!records.isEmpty()) {
                    producer.beginTransaction();
                    records.forEach(record -> process.accept(record, producer));
                    producer.sendOffsetsToTransaction(started.after(records), consumer.groupMetadata());
                    producer.commitTransaction();
                }
            }
        };
    }
}
