package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.Conclusion;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests verdicts that find the effects by themselves. The gallery has more applications. */
@Tag("slow")
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
class UndescribedIT extends Bookshop {
    private static final String KILL = "a kill before OFFSET_COMMIT";

    @ParameterizedTest
    @CsvSource({
        "bills, 'value.state is [already used] instead of [used]'",
        "refusals, 'left 1 record in refusals, which gets none without a fault'"
    })
    void differentAnswerIsAFindingAlthoughRecordsMayRepeat(String topicOfRefusal, String finding) throws Exception {
        cluster.createTopic("refusals", settings -> {});
        test.inputExample("{\"orderId\": \"a-1\", \"coupon\": \"spring\"}")
                .atLeastOnce()
                .onlyTrial(KILL);

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            boolean isNew = run(database, "select id from ledger where id = ?", order.key())
                    .isEmpty();
            run(database, BOOK, order.key());
            String answer =
                    "{\"id\": \"" + UUID.randomUUID() + "\", \"state\": \"" + (isNew ? "used" : "already used") + "\"}";
            producer.send(new ProducerRecord<>(isNew ? "bills" : topicOfRefusal, order.key(), answer))
                    .get();
        });

        assertThat(verdict.kinds()).as(verdict.report()).containsExactly(Finding.Kind.UNEXPECTED);
        assertThat(verdict.report())
                .contains(finding, "bills.value.id")
                .containsPattern("\\.(ignoring|allowing)\\(\".*" + topicOfRefusal);
    }

    @Test
    void stockThatRunsOutIsNoLoss() throws Exception {
        AtomicBoolean hasRunOut = new AtomicBoolean();
        test.kills(0).records(72).patience(Duration.ofSeconds(3)).during(run -> {
            hasRunOut.set(true);
            run.kill(0).start(0).send(12);
        });

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (!hasRunOut.get()) {
                run(database, BOOK, order.value());
            }
        });

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.report()).contains("the effects differ from those at the start", "run out of stock");
    }

    @Test
    void rowsThatEachStartAddsAreNoDuplicates() throws Exception {
        run(direct, "create table mail(seq identity)");
        test.onlyTrial("a kill after OFFSET_COMMIT").pipeline(1, instance -> {
            query("insert into mail default values");
            return handling((order, database, producer) -> run(database, "insert into mail default values"))
                    .create(instance);
        });

        ExactlyOnceVerdict verdict = test.verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.report())
                .contains("when it starts, even without input: mail got 1 row", "ignoring(\"mail\")");
    }

    @Test
    void rowInATableForFailuresIsSetAsideAndAnIgnoredTopicMayRepeat() throws Exception {
        test.ignoring("bills").allowing("dead letters in seen").onlyTrial("an error of request to db (" + BOOK + ")");

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (!tryToBook(order, database)) {
                run(database, "insert into seen values (?)", order.value());
                send(producer, "bills", order);
            }
            send(producer, "bills", order);
        });

        assertThat(verdict.assertHolds().report()).contains("set aside:", "in seen: [", "bills: left out by the test");
    }

    @Test
    void effectsThatComeAfterTheLearningAreLearnedToo() throws Exception {
        AtomicInteger starts = new AtomicInteger();
        Queue<ConsumerRecord<String, String>> waiting = new ConcurrentLinkedQueue<>();
        test.atLeastOnce().onlyTrial(KILL).pipeline(1, instance -> {
            // Like a relay whose timer runs out for the first time after the restart.
            boolean relays = starts.incrementAndGet() > 1;
            return handling((order, database, producer) -> {
                        run(database, BOOK, order.value());
                        waiting.add(order);
                        while (relays && !waiting.isEmpty()) {
                            send(producer, "bills", waiting.remove());
                        }
                    })
                    .create(instance);
        });

        assertThat(test.verdict().assertHolds().report()).contains("bills: 12 records for 12 inputs");
    }

    @Test
    @Timeout(240)
    @Tag("long")
    void outputThatWaitsForACommitAsInKafkaStreamsIsNoRace() throws Exception {
        test.kills(0)
                .records(72)
                .pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                                    try (Connection database =
                                            DriverManager.getConnection(instance.jdbcUrl("db", url))) {
                                        var consumer = started.consumer(Map.of());
                                        List<String> cache = new ArrayList<>();
                                        long firstNanos = 0;
                                        while (!started.isOver()) {
                                            boolean wasEmpty = cache.isEmpty();
                                            started.poll(consumer).forEach(order -> cache.add(order.value()));
                                            firstNanos = wasEmpty ? System.nanoTime() : firstNanos;
                                            if (System.nanoTime() - firstNanos > TimeUnit.SECONDS.toNanos(16)) {
                                                for (String order : cache) {
                                                    run(database, BOOK, order);
                                                }
                                                cache.clear();
                                                consumer.commitSync();
                                            }
                                        }
                                    }
                                })
                                .politely());

        ExactlyOnceVerdict verdict = test.verdict();

        assertThat(verdict.unknown()).isEmpty();
        assertThat(verdict.findings()).isEmpty();
        assertThat(verdict.report()).contains("ledger: 12 rows for 12 inputs");
    }

    @Test
    void topicOfHeartbeatsIsAQuestion() throws Exception {
        test.onlyTrial(KILL)
                .pipeline(
                        1,
                        instance -> new Application(instance, started -> {
                                    try (Connection database =
                                            DriverManager.getConnection(instance.jdbcUrl("db", url))) {
                                        var consumer = started.consumer(Map.of());
                                        var producer = started.producer(Map.of());
                                        long beatNanos = System.nanoTime();
                                        while (!started.isOver()) {
                                            var orders = started.poll(consumer);
                                            for (var order : orders) {
                                                run(database, BOOK, order.value());
                                            }
                                            if (!orders.isEmpty()) {
                                                consumer.commitSync();
                                            }
                                            if (System.nanoTime() - beatNanos > TimeUnit.MILLISECONDS.toNanos(500)) {
                                                producer.send(new ProducerRecord<>("bills", "alive"));
                                                beatNanos = System.nanoTime();
                                            }
                                        }
                                    }
                                })
                                .politely());

        assertThat(test.verdict().report())
                .contains("ledger: 12 rows for 12 inputs", ".allowing(\"changes in bills without input\")");
    }

    @Test
    void applicationWithoutEffectsIsNotAskedForMoreKills() throws Exception {
        test.patience(Duration.ofSeconds(2));

        ExactlyOnceVerdict verdict =
                verdict((order, database, producer) -> run(database, "delete from seen where id = ?", order.value()));

        assertThatThrownBy(verdict::assertHolds)
                .hasMessageContainingAll("put to the test", "no effect was seen")
                .hasMessageNotContaining("kills(n)");
    }

    @Test
    void recordThatIsLostInTwoTablesHasItsStoryOnce() throws Exception {
        test.patience(SHORT_PATIENCE).onlyTrial("an error of request to db (" + BOOK + ")");

        ExactlyOnceVerdict verdict = verdict((order, database, producer) -> {
            if (tryToBook(order, database)) {
                run(database, "merge into seen(id) key(id) values (?)", order.value());
            }
        });

        assertThat(verdict.findings())
                .map(finding -> finding.evidence().get(0))
                .containsExactlyInAnyOrder("left no row in ledger", "left no row in seen");
        assertThat(verdict.report()).containsOnlyOnce("to repeat it:");
    }

    @Test
    void databaseWithALoginOfItsOwnNeedsADataSource() throws Exception {
        run(direct, "create user shop password 'secret' admin");
        JdbcDataSource source = new JdbcDataSource();
        source.setURL(url);
        test.onlyTrial(KILL)
                .pipeline(
                        1,
                        instance -> handling((order, _, producer) -> {
                                    try (Connection database = DriverManager.getConnection(
                                            instance.jdbcUrl("shop", url + ";USER=nobody")
                                                    .replace(";USER=nobody", ""),
                                            "shop",
                                            "secret")) {
                                        run(database, BOOK, order.value());
                                    }
                                })
                                .create(instance));

        assertThatThrownBy(test::verdict)
                .hasMessageContainingAll("cannot read [shop]", "database(\"shop\", dataSource)");
        assertThat(test.database("shop", source).verdict().assertHolds().report())
                .contains("ledger: 12 rows for 12 inputs");
    }

    @Test
    void settingsForTheOtherKindOfVerdictAreRefused() {
        test.pipeline(1, handling((order, database, producer) -> {}));

        assertThatThrownBy(test.numbered(Long::valueOf)::verdict).hasMessageContaining("need to(topic)");
        assertThatThrownBy(test.to("bills").ignoring("audit")::verdict)
                .hasMessageContaining("only these outputs are checked");
    }
}
