package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.gallery.plain.Calls;
import io.tidemark.gallery.plain.Environment;
import io.tidemark.gallery.plain.Sql;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a replay gives each place of a {@link CountedPair} its true guarantee, and that its own count agrees. */
@Tag("long")
class CountedReplaysIT {
    static Stream<Arguments> cases() {
        return Stream.of(CountedPair.values())
                .filter(pair -> pair.name().matches(System.getProperty("io.tidemark.gallery.pairs", ".*")))
                .flatMap(pair -> VerdictsIT.forms().map(form -> Arguments.of(pair, form)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void eachPlaceGetsItsTrueGuarantee(CountedPair pair, String form) throws Exception {
        boolean hasMistake = form.equals("wrong");
        long orders = Replayed.ORDERS.size();
        try (Database database = new Database();
                Sql sql = database.connect(true);
                Service service = new Service();
                Cluster cluster = Cluster.builder()
                        .brokers(1)
                        .topic("orders", topic -> topic.partitions(2))
                        .start()) {
            sql.update(CountedPair.TABLES);
            Runs runs = new Runs(pair, sql, service);

            Replayed replayed = Replayed.of(
                            pair + "-" + form,
                            cluster,
                            Replayed.SHORT_PATIENCE,
                            instance -> runs.counted(instance, environmentOf(instance, database, service, hasMistake)),
                            Replayed.ORDERS,
                            () -> committed(cluster) == orders)
                    .reported();

            List<Long> results = runs.results();
            System.out.println(pair + "-" + form + ": harm in "
                    + results.stream().filter(count -> count != orders).count() + " of " + results.size() + " runs");
            assertThat(replayed.result().obstacle()).isEmpty();
            assertThat(replayed.guarantees()).as("%s", replayed).isEqualTo(pair.guarantees(hasMistake));
            assertThat(results).hasSizeGreaterThan((int) replayed.faults());
            if (hasMistake) {
                assertThat(results).anyMatch(count -> count != orders);
            } else {
                assertThat(results).containsOnly(orders);
            }
        }
    }

    private static long committed(Cluster cluster) {
        return cluster.group("billing").snapshotIfPresent().stream()
                .flatMap(group -> group.committed().values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    private static Environment environmentOf(
            Pipeline.Instance instance, Database database, Service service, boolean hasMistake) {
        InetSocketAddress proxy = instance.addressOf("service", "127.0.0.1", service.port());
        Map<String, String> settings = new HashMap<>(instance.clientConfig());
        settings.put("heartbeat.interval.ms", "500");
        settings.put(Calls.SERVICE_URL, "http://" + proxy.getHostString() + ":" + proxy.getPort());
        return new Environment(instance.number(), settings, instance.jdbcUrl("ledger-db", database.url()), hasMistake);
    }

    /** Counts the results of each run: a run begins with a start before any input, and ends with its last clean stop. */
    private static final class Runs {
        private static final List<TopicPartition> INPUT =
                List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1));

        private final CountedPair pair;
        private final Sql sql;
        private final Service service;
        private final List<Long> results = new ArrayList<>();
        private boolean hasResult;

        Runs(CountedPair pair, Sql sql, Service service) {
            this.pair = pair;
            this.sql = sql;
            this.service = service;
        }

        Pipeline counted(Pipeline.Instance instance, Environment environment) {
            Pipeline application = Pipeline.of(() -> pair.application.start(environment));
            return new Pipeline() {
                @Override
                public void start() {
                    if (hasNoInput(instance)) {
                        begin();
                    }
                    application.start();
                }

                @Override
                public void stop() {
                    application.stop();
                    count();
                }

                @Override
                public void kill() {
                    application.kill();
                }
            };
        }

        private static boolean hasNoInput(Pipeline.Instance instance) {
            try (var consumer = new KafkaConsumer<>(
                    new HashMap<String, Object>(instance.clientConfig()),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                return consumer.endOffsets(INPUT).values().stream().allMatch(end -> end == 0);
            }
        }

        private synchronized void begin() {
            service.forget();
            hasResult = false;
        }

        private synchronized void count() {
            if (hasResult) {
                results.remove(results.size() - 1);
            }
            results.add(pair.results(sql, service));
            hasResult = true;
        }

        synchronized List<Long> results() {
            return List.copyOf(results);
        }
    }
}
