package io.tidemark.chaos.sequences;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.internal.support.waiting.Wait;
import io.tidemark.requests.RequestAnswer;
import io.tidemark.settings.BackendType;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The cluster on which a sequence is played, with what the steps have done to it. Broker 1 is the controller and both
 * coordinators, and has no faults, so that the topics do not affect each other.
 */
final class Stage implements AutoCloseable {
    static final int TOPICS = 24;
    static final List<Integer> BROKERS = List.of(1, 2, 3, 4);
    static final String GROUP = "readers";
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final List<List<Integer>> REPLICAS = List.of(
            List.of(2, 3),
            List.of(3, 4, 2),
            List.of(4, 2),
            List.of(2, 4, 3),
            List.of(3, 2),
            List.of(4, 3, 2),
            List.of(3, 4),
            List.of(2, 1, 4));

    final Cluster cluster;
    final boolean isKafka;
    final BrokerFaults faults = new BrokerFaults();

    /** The min.insync.replicas of the topics that have their own. */
    final Map<Integer, Integer> topicMinIsr = new ConcurrentHashMap<>();

    final Set<Integer> uncleanTopics = new HashSet<>();
    int clusterMinIsr = 1;

    /** The settled partitions after the last step, by the number of their topic. */
    List<PartitionState> partitions = List.of();

    /** The same when the stall began. */
    List<PartitionState> beforeStall = List.of();

    private final ExecutorService threads = Executors.newCachedThreadPool();

    Stage(BackendType backend) {
        isKafka = backend == BackendType.APACHE_KAFKA;
        Cluster.Builder builder = Cluster.builder()
                .backend(backend)
                .brokers(BROKERS.size())
                .combined(true)
                .startTimeout(PATIENCE.multipliedBy(3))
                // Only waits differ: Kafka does not excuse the delays of a busy machine.
                .config("broker.session.timeout.ms", isKafka ? "4000" : "600")
                .config("broker.heartbeat.interval.ms", isKafka ? "300" : "100")
                .config("replica.lag.time.max.ms", isKafka ? "2500" : "400")
                .config("replica.fetch.wait.max.ms", isKafka ? "250" : "50")
                .config("unclean.leader.election.interval.ms", "200")
                .config("transaction.abort.timed.out.transaction.cleanup.interval.ms", "300")
                // Nothing else happens after a time.
                .config("auto.leader.rebalance.enable", "false")
                .config("log.retention.ms", "-1")
                .config("log.retention.check.interval.ms", "86400000")
                .config("producer.id.expiration.check.interval.ms", "86400000")
                .config("log.initial.task.delay.ms", "0")
                .config("replica.high.watermark.checkpoint.interval.ms", "500")
                .config("log.flush.start.offset.checkpoint.interval.ms", "500")
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1");
        for (int number = 0; number < TOPICS; number++) {
            int topic = number;
            if (topic % 3 > 0) {
                topicMinIsr.put(topic, topic % 6 == 5 ? 3 : 2);
            }
            builder.topic(name(topic), settings -> {
                settings.replicas(
                        0,
                        REPLICAS.get(topic % REPLICAS.size()).stream()
                                .mapToInt(id -> id)
                                .toArray());
                if (topicMinIsr.containsKey(topic)) {
                    settings.config(
                            "min.insync.replicas", topicMinIsr.get(topic).toString());
                }
                if (topic % 7 == 5) {
                    settings.config("message.timestamp.before.max.ms", "86400000");
                } else if (topic % 7 == 6) {
                    settings.config("message.timestamp.type", "LogAppendTime");
                }
            });
        }
        cluster = builder.start();
    }

    void createInternalTopics() {
        try (Admin admin = cluster.clients().admin()) {
            admin.createTopics(Stream.of("__consumer_offsets", "__transaction_state")
                            .map(name -> new NewTopic(name, Map.of(0, List.of(1)))
                                    .configs(Map.of("cleanup.policy", "compact")))
                            .toList())
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }

    static String name(int topic) {
        return (topic < 10 ? "t0" : "t") + topic;
    }

    static int number(String name) {
        return Integer.parseInt(name.substring(1, 3));
    }

    int minIsr(PartitionState partition) {
        return Math.min(
                partition.replicas().size(), topicMinIsr.getOrDefault(number(partition.topic()), clusterMinIsr));
    }

    boolean hasStalledFollower(PartitionState partition, List<Integer> among) {
        return among.stream()
                .anyMatch(id -> faults.isStalled(id) && partition.followers().contains(id));
    }

    /** Sends a request to the controller or a coordinator. */
    RequestAnswer ask(ApiMessage request) {
        return cluster.broker(1).send(request);
    }

    /** Repeats a request while the coordinator is not ready for it. */
    RequestAnswer askCoordinator(Supplier<RequestAnswer> request) {
        return Wait.upTo(PATIENCE, "a coordinator")
                .every(Duration.ofMillis(50))
                .until(request, answer -> switch (answer.error()) {
                    case NOT_COORDINATOR,
                            COORDINATOR_LOAD_IN_PROGRESS,
                            COORDINATOR_NOT_AVAILABLE,
                            CONCURRENT_TRANSACTIONS -> false;
                    default -> true;
                });
    }

    /** Acts on all topics of a step at the same time, and returns the result for each. */
    Map<Integer, String> onEach(Step step, Function<PartitionState, String> action) {
        Map<Integer, CompletableFuture<String>> running = new TreeMap<>();
        step.topics()
                .forEach(topic -> running.put(
                        topic, CompletableFuture.supplyAsync(() -> action.apply(partitions.get(topic)), threads)));
        Map<Integer, String> results = new TreeMap<>();
        running.forEach((topic, result) -> results.put(topic, result.join()));
        return results;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        cluster.close();
    }
}
