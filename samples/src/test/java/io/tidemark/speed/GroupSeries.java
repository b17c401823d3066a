package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.OpenTransaction;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicPartition;

/** The assertions, getters and waits that read the state of a cluster, its groups, its transactions and its metrics. */
final class GroupSeries {
    private static final String GROUP = "groups, waits and transactions";
    private static final String TOPIC = "orders";
    private static final String BILLING = "billing";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private GroupSeries() {}

    static List<Series> all() {
        return List.of(
                Series.growing(GROUP, "partitions", 10, GroupSeries::partitions),
                Series.growing(GROUP, "partitions", 3, GroupSeries::partitions).inProcesses(),
                Series.growing(GROUP, "shared partitions", 5, GroupSeries::sharedPartitions),
                Series.growing(GROUP, "topics", 3, GroupSeries::topics),
                Series.growing(GROUP, "groups", 2, GroupSeries::groups),
                Series.growing(GROUP, "members", 1, GroupSeries::members),
                Series.growing(GROUP, "transactions", 5, GroupSeries::transactions),
                Series.growing(GROUP, "lag", 5_000, GroupSeries::lag),
                Series.growing(GROUP, "records in work", 2_000, GroupSeries::recordsInWork),
                Series.flat(GROUP, "old records", 5_000, GroupSeries::oldRecords));
    }

    private static void partitions(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, bench.size())) {
            Admin admin = cluster.clients().admin();
            Orders.write(cluster, TOPIC, 0, 10 * bench.size(), 0);
            process(cluster, BILLING, List.of(TOPIC), 10 * bench.size());
            finished(bench, cluster, List.of(BILLING));
            GroupHandle billing = cluster.group(BILLING);
            long end = cluster.partition(TOPIC, 0).highWatermark();
            bench.assertion(
                    "hasCommitted",
                    () -> assertThat(billing).hasCommitted(TOPIC, 0, end),
                    () -> assertThat(admin.listConsumerGroupOffsets(Map.of(
                                            BILLING,
                                            new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(FIRST))))
                                    .partitionsToOffsetAndMetadata()
                                    .get()
                                    .get(FIRST)
                                    .offset())
                            .isEqualTo(end));
            bench.assertion(
                    "hasNoUnderReplicatedPartitions",
                    () -> assertThat(cluster).eventually().hasNoUnderReplicatedPartitions(),
                    () -> assertThat(admin.describeTopics(List.of(TOPIC, "bills", "__consumer_offsets"))
                                    .allTopicNames()
                                    .get()
                                    .values())
                            .allMatch(topic -> topic.partitions().stream()
                                    .allMatch(one ->
                                            one.isr().size() == one.replicas().size())));
            List<PartitionHandle> all = cluster.topic(TOPIC).partitions();
            bench.alone("leader of each", () -> all.forEach(PartitionHandle::leader));
            bench.alone("highWatermark of each", () -> all.forEach(PartitionHandle::highWatermark));
            Map<String, Long> committed = billing.snapshot().committed();
            bench.alone(
                    "hasCommitted of each",
                    () -> all.forEach(one ->
                            assertThat(billing).hasCommitted(TOPIC, one.partition(), committed.get(one.toString()))));
            bench.alone(
                    "hasLag of each",
                    () -> all.forEach(one -> assertThat(billing).hasLag(TOPIC, one.partition(), 0)));
            bench.alone(
                    "hasNotCommitted for each",
                    () -> all.forEach(_ -> assertThat(billing).hasNotCommitted("bills", 0)));
            MBeanServer beans = cluster.metrics().beans(1);
            Set<ObjectName> ofPartitions = beans.queryNames(new ObjectName("*:topic=orders,partition=*,*"), null);
            assertThat(ofPartitions).hasSameSizeAs(all);
            bench.alone("JMX bean of each", () -> {
                for (ObjectName bean : ofPartitions) {
                    assertThat(beans.getAttribute(bean, "Value")).isEqualTo(0L);
                }
            });
            bench.alone(
                    "hasNoLag throughout 1 ms",
                    () -> assertThat(billing).throughout(Duration.ofMillis(1)).hasNoLag());
            bench.alone("commits", () -> assertThat(billing.commits()).isNotEmpty());
            bench.alone("generation", () -> assertThat(billing.generation()).isPresent());
            bench.alone(
                    "fires",
                    () -> assertThat(cluster.metrics()).fires("sum(kafka_server_replicamanager_leadercount) > 1"));
            URI metrics = cluster.metrics().serve();
            bench.alone("Prometheus endpoint", () -> {
                try (InputStream text = metrics.toURL().openStream()) {
                    assertThat(text.readAllBytes()).isNotEmpty();
                }
            });
        }
    }

    private static void sharedPartitions(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, bench.size())) {
            Orders.write(cluster, TOPIC, 0, 10 * bench.size(), 0);
            try (ShareConsumer<String, String> worker =
                    cluster.clients().shareConsumer(String.class, String.class, Map.of("group.id", BILLING))) {
                worker.subscribe(List.of(TOPIC));
                for (int count = 0; count < 10 * bench.size(); ) {
                    count += worker.poll(Duration.ofMillis(50)).count();
                    worker.commitSync();
                }
            }
            GroupHandle workers = cluster.group(BILLING);
            assertThat(workers).eventually(PATIENCE).hasNoLag();
            bench.alone("hasNoLag", () -> assertThat(workers).hasNoLag());
            bench.alone(
                    "hasAccepted, hasDeliveryCount",
                    () -> assertThat(workers).hasAccepted(TOPIC, 0, 0).hasDeliveryCount(TOPIC, 0, 0, 1));
            bench.alone(
                    "sharePartitions",
                    () -> assertThat(workers.sharePartitions()).hasSize(bench.size()));
            bench.alone("whenProcessed", () -> whenProcessed(cluster, List.of(BILLING)));
        }
    }

    private static void topics(Bench bench) throws Exception {
        List<String> topics = new ArrayList<>(names("topic-", bench.size()));
        Cluster.Builder builder = bench.cluster().topic(TOPIC).topic("bills");
        topics.forEach(builder::topic);
        topics.add(TOPIC);
        try (Cluster cluster = builder.start()) {
            Orders.write(cluster, TOPIC, 0, 10, 0);
            process(cluster, BILLING, topics, 10);
            finished(bench, cluster, List.of(BILLING));
            bench.alone(
                    "snapshot of each",
                    () -> topics.forEach(topic -> cluster.topic(topic).snapshot()));
        }
    }

    private static void groups(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, 3)) {
            Admin admin = cluster.clients().admin();
            Orders.write(cluster, TOPIC, 0, 30, 0);
            List<String> groups = names("group-", bench.size());
            groups.forEach(group -> process(cluster, group, List.of(TOPIC), 30));
            finished(bench, cluster, groups);
            bench.assertion(
                    "groupIds",
                    () -> assertThat(cluster.groupIds()).hasSameSizeAs(groups),
                    () -> assertThat(admin.listGroups().all().get()).hasSameSizeAs(groups));
            bench.assertion(
                    "doesNotExist",
                    () -> assertThat(cluster.group(BILLING)).doesNotExist(),
                    () -> assertThat(admin.listGroups().all().get())
                            .noneMatch(group -> group.groupId().equals(BILLING)));
        }
    }

    /**
     * Kafka's consumer spins while it joins, and while the response to a heartbeat is later than the interval. A hundred of them would take
     * the cores from the broker. So they join one at a time, and have Kafka's interval.
     */
    private static void members(Bench bench) throws Exception {
        try (Cluster cluster = bench.cluster()
                .config("group.consumer.heartbeat.interval.ms", "5000")
                .topic(TOPIC, topic -> topic.partitions(2 * bench.size()))
                .start()) {
            Admin admin = cluster.clients().admin();
            GroupHandle billing = cluster.group(BILLING);
            List<Consumer<String, String>> members = new ArrayList<>();
            for (int i = 0; i < bench.size(); i++) {
                members.add(cluster.clients()
                        .consumer(
                                String.class,
                                String.class,
                                Map.of(
                                        "group.id",
                                        BILLING,
                                        "group.protocol",
                                        "consumer",
                                        "enable.auto.commit",
                                        "false")));
                members.get(i).subscribe(List.of(TOPIC));
                while (billing.snapshotIfPresent()
                        .filter(group -> group.members().size() == members.size())
                        .isEmpty()) {
                    members.get(i).poll(Duration.ofMillis(1));
                }
            }
            while (billing.snapshotIfPresent()
                    .filter(group -> group.state().equals("Stable")
                            && group.members().size() == bench.size()
                            && group.assigned().size() == 2 * bench.size())
                    .isEmpty()) {
                members.forEach(member -> member.poll(Duration.ofMillis(1)));
            }
            Bench.Job described = () -> assertThat(admin.describeConsumerGroups(List.of(BILLING))
                            .all()
                            .get()
                            .get(BILLING)
                            .members())
                    .hasSize(bench.size());
            bench.assertion("hasMembers", () -> assertThat(billing).hasMembers(bench.size()), described);
            bench.assertion("awaitStable", () -> billing.awaitStable(bench.size(), PATIENCE), described);
            bench.alone("hasNoLag", () -> assertThat(billing).hasNoLag());
            bench.alone("unfinishedWork", cluster::unfinishedWork);
            try (Chaos chaos = Chaos.on(cluster)) {
                bench.alone("addMember, heal", () -> {
                    chaos.group(BILLING).addMember();
                    chaos.maybe().heal();
                });
            }
        }
    }

    /** One transaction is open in all partitions, and each of the others in the first. */
    private static void transactions(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 3, bench.size())) {
            Admin admin = cluster.clients().admin();
            List<String> ids = names("payment-", bench.size());
            List<PartitionHandle> all = cluster.topic(TOPIC).partitions();
            List<OpenTransaction> open = ids.stream()
                    .map(id -> cluster.transactions().open(id, all.get(0), PATIENCE, List.of("paid")))
                    .toList();
            all.forEach(partition -> open.get(0).write(partition, "paid"));
            String last = ids.get(ids.size() - 1);
            bench.assertion(
                    "transactionalIds",
                    () -> assertThat(cluster.transactionalIds()).hasSameSizeAs(ids),
                    () -> assertThat(admin.listTransactions().all().get()).hasSameSizeAs(ids));
            bench.assertion(
                    "hasState",
                    () -> assertThat(cluster.transaction(last)).hasState("Ongoing"),
                    () -> assertThat(admin.describeTransactions(List.of(last))
                                    .description(last)
                                    .get()
                                    .state())
                            .hasToString("Ongoing"));
            bench.assertion(
                    "hasOpenTransactions",
                    () -> assertThat(all.get(0)).hasOpenTransactions(ids.size()),
                    () -> assertThat(admin.describeProducers(List.of(FIRST))
                                    .partitionResult(FIRST)
                                    .get()
                                    .activeProducers())
                            .filteredOn(producer ->
                                    producer.currentTransactionStartOffset().isPresent())
                            .hasSameSizeAs(ids));
            bench.alone(
                    "hasState of each",
                    () -> ids.forEach(id -> assertThat(cluster.transaction(id)).hasState("Ongoing")));
            bench.alone("lastStableOffset of each", () -> all.forEach(PartitionHandle::lastStableOffset));
            bench.alone(
                    "isNotHanging", () -> assertThat(cluster.transaction(last)).isNotHanging());
            bench.alone(
                    "orphanTransactionsIfKnown",
                    () -> assertThat(all.get(0).orphanTransactionsIfKnown()).contains(List.of()));
            bench.alone(
                    "unfinishedWork", () -> assertThat(cluster.unfinishedWork()).hasSize(2 * ids.size()));
        }
    }

    private static void lag(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 1)) {
            Admin admin = cluster.clients().admin();
            Orders.write(cluster, TOPIC, 0, bench.size(), 0);
            admin.alterConsumerGroupOffsets(BILLING, Map.of(FIRST, new OffsetAndMetadata(0)))
                    .all()
                    .get();
            bench.assertion(
                    "hasLag",
                    () -> assertThat(cluster.group(BILLING)).hasLag(bench.size()),
                    () -> assertThat(lagOf(admin, List.of(BILLING))).isEqualTo(bench.size()));
            bench.alone(
                    "unfinishedWork", () -> assertThat(cluster.unfinishedWork()).hasSize(1));
        }
    }

    /** An application processes the records while the test waits. The time is that of the application, unless the wait slows it down. */
    private static void recordsInWork(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 3)) {
            Admin admin = cluster.clients().admin();
            Orders.write(cluster, TOPIC, 0, bench.size(), 0);
            AtomicInteger runs = new AtomicInteger();
            Bench.Job polling = () -> beside(cluster, runs, bench.size(), group -> {
                while (lagOf(admin, List.of(group)) > 0) {
                    Thread.sleep(10);
                }
            });
            bench.action(
                    "eventually hasNoLag",
                    () -> {},
                    () -> beside(
                            cluster,
                            runs,
                            bench.size(),
                            group -> assertThat(cluster.group(group))
                                    .eventually(PATIENCE)
                                    .hasNoLag()),
                    polling);
            bench.action(
                    "whenProcessed",
                    () -> {},
                    () -> beside(cluster, runs, bench.size(), group -> whenProcessed(cluster, List.of(group))),
                    polling);
        }
    }

    private interface GroupWait {
        void await(String group) throws Exception;
    }

    private static void beside(Cluster cluster, AtomicInteger runs, int records, GroupWait wait) throws Exception {
        String group = "run-" + runs.incrementAndGet();
        try (Consumer<String, String> consumer = consumer(cluster, group)) {
            Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
            IntStream.range(0, 3)
                    .forEach(number -> starts.put(new TopicPartition(TOPIC, number), new OffsetAndMetadata(0)));
            consumer.assign(starts.keySet());
            consumer.commitSync(starts);
            CompletableFuture<Void> application = CompletableFuture.runAsync(() -> process(consumer, records));
            wait.await(group);
            application.get();
        }
    }

    private static void oldRecords(Bench bench) throws Exception {
        try (Cluster cluster = start(bench, 1, 1)) {
            Orders.write(cluster, TOPIC, 0, bench.size(), 0);
            process(cluster, BILLING, List.of(TOPIC), bench.size());
            finished(bench, cluster, List.of(BILLING));
        }
    }

    /** Times the claims that groups have finished all records. */
    private static void finished(Bench bench, Cluster cluster, List<String> groups) throws Exception {
        Admin admin = cluster.clients().admin();
        Bench.Job byHand = () -> assertThat(lagOf(admin, groups)).isZero();
        // An assertion on one group stands beside the requests for one group.
        Bench.Job eachByHand = () -> {
            for (String group : groups) {
                assertThat(lagOf(admin, List.of(group))).isZero();
            }
        };
        byHand.run();
        bench.assertion(
                "hasNoLag",
                () -> groups.forEach(group -> assertThat(cluster.group(group)).hasNoLag()),
                eachByHand);
        bench.assertion(
                "lag",
                () -> groups.forEach(
                        group -> assertThat(cluster.group(group).lag().values()).containsOnly(0L)),
                eachByHand);
        bench.assertion("whenProcessed", () -> whenProcessed(cluster, groups), byHand);
        bench.assertion(
                "isProcessedBy",
                () -> assertThat(cluster.topic(TOPIC))
                        .eventually(PATIENCE)
                        .isProcessedBy(
                                groups.getFirst(),
                                groups.subList(1, groups.size()).toArray(String[]::new)),
                byHand);
        bench.assertion(
                "doesNotFire on lag",
                () -> assertThat(cluster.metrics()).doesNotFire("kafka_consumergroup_lag > 0"),
                byHand);
        bench.alone("isQuiet", () -> assertThat(cluster).eventually(PATIENCE).isQuiet());
    }

    private static void whenProcessed(Cluster cluster, List<String> groups) {
        assertThat(cluster.topic("bills"))
                .eventually(PATIENCE)
                .whenProcessed(TOPIC)
                .byGroups(groups.get(0), groups.subList(1, groups.size()).toArray(String[]::new))
                .exists();
    }

    /** Returns the lag of the groups with one request for their offsets, and one for the ends of their partitions. */
    private static long lagOf(Admin admin, List<String> groups) throws Exception {
        Map<String, ListConsumerGroupOffsetsSpec> wanted = new HashMap<>();
        groups.forEach(group -> wanted.put(group, new ListConsumerGroupOffsetsSpec()));
        var committed = admin.listConsumerGroupOffsets(wanted).all().get().values();
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        committed.forEach(offsets -> offsets.keySet().forEach(partition -> latest.put(partition, OffsetSpec.latest())));
        var ends = admin.listOffsets(latest).all().get();
        return committed.stream()
                .flatMap(offsets -> offsets.entrySet().stream())
                .mapToLong(offset ->
                        ends.get(offset.getKey()).offset() - offset.getValue().offset())
                .sum();
    }

    private static void process(Cluster cluster, String group, List<String> topics, int records) {
        try (Consumer<String, String> consumer = consumer(cluster, group)) {
            consumer.subscribe(topics);
            process(consumer, records);
        }
    }

    private static void process(Consumer<String, String> consumer, int records) {
        for (int count = 0; count < records; ) {
            int polled = consumer.poll(Duration.ofMillis(20)).count();
            if (polled > 0) {
                count += polled;
                consumer.commitSync();
            }
        }
    }

    private static Consumer<String, String> consumer(Cluster cluster, String group) {
        return cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                group,
                                "auto.offset.reset",
                                "earliest",
                                "enable.auto.commit",
                                "false",
                                "fetch.max.wait.ms",
                                "10",
                                "max.poll.records",
                                "2000"));
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    private static Cluster start(Bench bench, int brokers, int partitions) {
        return bench.cluster()
                .brokers(brokers)
                .topic(TOPIC, topic -> topic.partitions(partitions))
                .topic("bills")
                .start();
    }
}
