package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.disk.FileTree;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.ChaosIncident;
import io.tidemark.settings.HeldReplicas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Faults with their heal, the reset, saved data and the clock. */
final class FaultSeries {
    private static final String GROUP = "faults";
    private static final List<String> ORDERS = List.of("orders");
    private static final Duration MOMENT = Duration.ofMillis(1);

    private FaultSeries() {}

    static List<Series> all() {
        return List.of(
                Series.growing(GROUP, "partitions", 10, FaultSeries::partitions),
                Series.growing(GROUP, "partitions", 5, FaultSeries::inProcesses).inProcesses(),
                Series.growing(GROUP, "topics", 5, FaultSeries::topics),
                Series.growing(GROUP, "groups", 5, FaultSeries::groups),
                Series.growing(GROUP, "records", 2_000, FaultSeries::records));
    }

    private static Cluster.Builder threeBrokers(Bench bench) {
        return bench.cluster().brokers(3).racks("a", "b", "c").startTimeout(Duration.ofMinutes(5));
    }

    private static Cluster.Builder withOrders(Bench bench, int partitions) {
        return threeBrokers(bench).topic("orders", topic -> topic.partitions(partitions));
    }

    private static void partitions(Bench bench) throws Exception {
        try (Cluster cluster = withOrders(bench, bench.size()).start();
                Chaos chaos = Chaos.on(cluster);
                PlainAdmin plain = new PlainAdmin(cluster)) {
            Orders.write(cluster, "orders", 0, 5 * bench.size(), 0);
            leaders(bench, cluster, plain, ORDERS);
            bench.alone("kill, heal", () -> chaos.kill(1).heal());
            bench.alone("fenceBroker, heal", () -> chaos.fenceBroker(1).heal());
            bench.alone(
                    "outage, heal", () -> chaos.outage().untilHealed().maybe().heal());
            bench.alone("rollingRestart", () -> chaos.rollingRestart(Duration.ZERO));
            bench.alone("pause, links, requests, disk, heal", () -> {
                chaos.pause(1)
                        .resume(1)
                        .isolate(1)
                        .cut(2, 3)
                        .stallReplication(2)
                        .maybe();
                chaos.slow(3, MOMENT).maybe();
                chaos.holdHighWatermark("orders", 0).maybe();
                chaos.disk(2).slow(MOMENT);
                chaos.heal();
            });
            bench.alone("advance", () -> cluster.clock().advance(Duration.ofHours(2)));
            saved(bench, cluster);
            bench.alone("addBroker, removeBroker", () -> {
                cluster.addBroker();
                cluster.removeBroker(cluster.brokers().get(0).id(), HeldReplicas.MOVE);
            });
        }
        try (Cluster cluster = withOrders(bench, bench.size()).start();
                PlainAdmin plain = new PlainAdmin(cluster)) {
            bench.action("reset", () -> {}, cluster::reset, () -> plain.reset(ORDERS, bench.size()));
            bench.action(
                    "createTopic",
                    cluster::reset,
                    () -> cluster.createTopic("bills", topic -> topic.partitions(bench.size())),
                    () -> plain.create(List.of("bills"), bench.size()));
        }
    }

    private static void inProcesses(Bench bench) throws Exception {
        try (Cluster cluster = withOrders(bench, bench.size()).start();
                Chaos chaos = Chaos.on(cluster)) {
            bench.alone("shuffle, heal", () -> {
                chaos.leadership().shuffle();
                chaos.heal();
            });
            bench.alone("kill, heal", () -> chaos.kill(1).heal());
            bench.alone("reset", cluster::reset);
        }
    }

    private static void topics(Bench bench) throws Exception {
        List<String> names =
                IntStream.range(0, bench.size()).mapToObj(n -> "orders-" + n).toList();
        Cluster.Builder builder = threeBrokers(bench);
        names.forEach(name -> builder.topic(name, topic -> topic.config("retention.ms", "-1")));
        try (Cluster cluster = builder.start();
                Chaos chaos = Chaos.on(cluster);
                PlainAdmin plain = new PlainAdmin(cluster)) {
            leaders(bench, cluster, plain, names);
            bench.alone("loseZone, heal", () -> chaos.loseZone("a").heal());
            AtomicInteger number = new AtomicInteger();
            bench.action(
                    "createTopic beside them",
                    () -> {},
                    () -> cluster.createTopic("bills-" + number.incrementAndGet(), topic -> {}),
                    () -> plain.create(List.of("bills-" + number.incrementAndGet()), 1));
            bench.action("reset", cluster::heal, cluster::reset, () -> plain.reset(names, 1));
        }
    }

    private static void groups(Bench bench) throws Exception {
        try (Cluster cluster = withOrders(bench, 3).start();
                Chaos chaos = Chaos.on(cluster);
                PlainAdmin plain = new PlainAdmin(cluster)) {
            for (int n = 0; n < bench.size(); n++) {
                plain.admin
                        .alterConsumerGroupOffsets(
                                "g" + n, Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)))
                        .all()
                        .get();
                cluster.transactions()
                        .open("t" + n, cluster.partition("orders", 1), Duration.ofMinutes(15), List.of("a"));
            }
            bench.alone("moveCoordinator", () -> chaos.group("g0").moveCoordinator());
            bench.alone("killCoordinator, heal", () -> {
                chaos.group("g0").killCoordinator();
                chaos.heal();
            });
            bench.alone("expireDisconnectedMembers", () -> cluster.groups().expireDisconnectedMembers());
            bench.alone(
                    "advance beside open transactions", () -> cluster.clock().advance(Duration.ofSeconds(1)));
            bench.alone("openTransaction, fence", () -> {
                chaos.openTransaction("shop", cluster.partition("orders", 2), "a");
                chaos.transaction("shop").fence();
            });
        }
    }

    private static void records(Bench bench) throws Exception {
        try (Cluster cluster = withOrders(bench, 1).start();
                Chaos chaos = Chaos.on(cluster)) {
            Bench.Job write = () -> Orders.write(cluster, "orders", 0, bench.size(), 0);
            write.run();
            bench.alone("writes through an incident", () -> {
                ChaosIncident incident = chaos.incidents().topic("orders").unansweredWrite();
                write.run();
                incident.awaitOver(Duration.ofMinutes(1));
            });
            cluster.reset();
            write.run();
            bench.alone("losePower, heal", () -> chaos.losePower(1).heal());
            bench.alone("evict, flipBit, heal", () -> {
                chaos.disk(1).evict("orders", 0).flipBit("orders", 0, bench.size() - 1);
                chaos.heal();
            });
            saved(bench, cluster);
            Bench.Job refill = () -> {
                cluster.reset();
                write.run();
            };
            bench.alone("advance past the retention", refill, () -> {
                cluster.clock().advance(Duration.ofDays(8));
                assertThat(cluster.partition("orders", 0)).eventually().hasLogStartOffset(bench.size());
            });
            bench.alone("reset", write, cluster::reset);
        }
    }

    private static void leaders(Bench bench, Cluster cluster, PlainAdmin plain, List<String> topics) throws Exception {
        Bench.Job settle = () -> cluster.awaitHealthy(Duration.ofMinutes(1));
        bench.action("shuffle", settle, () -> cluster.leadership().shuffle(1), () -> plain.shuffle(topics));
        bench.action(
                "electPreferred",
                () -> {
                    cluster.leadership().shuffle(1);
                    settle.run();
                },
                () -> cluster.leadership().electPreferred(),
                () -> plain.electPreferred(topics));
    }

    private static void saved(Bench bench, Cluster cluster) throws Exception {
        Path folder = Files.createTempDirectory("saved");
        try {
            cluster.saveTo(folder);
            bench.alone(
                    "from, close",
                    () -> threeBrokers(bench).from(folder).start().close());
            bench.alone("saveTo", () -> FileTree.delete(folder), () -> cluster.saveTo(folder));
        } finally {
            FileTree.delete(folder);
        }
    }
}
