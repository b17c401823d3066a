package io.tidemark.beside.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.beside.AdminServer;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.broker.protocol.ApiKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends generated requests to one node of Tidemark and one of Apache Kafka, and compares the answers. A difference must be
 * in {@code accepted.txt}. For each other one, {@code target/sweep} gets the requests and answers of its round.
 *
 * <p>The system properties {@code io.tidemark.sweep.requests}, {@code .threads}, {@code .seed} and {@code .scenes} select
 * another run. Each round of a scene has the next seed: {@code scenes=topics seed=17 requests=1} repeats {@code topics-17}.
 */
@Tag("long")
class AnswersBesideKafkaIT {
    /** The scenes, each with its percentage of the requests. Changes of the metadata take long. */
    private static final Map<String, Integer> SHARES = new TreeMap<>(Map.ofEntries(
            Map.entry("regressions", 0),
            Map.entry("brokers", 1),
            Map.entry("security", 2),
            Map.entry("topics", 3),
            Map.entry("configs", 8),
            Map.entry("cluster", 9),
            Map.entry("share", 5),
            Map.entry("records", 12),
            Map.entry("transactions", 10),
            Map.entry("streams", 5),
            Map.entry("share-state", 9),
            Map.entry("classic", 20),
            Map.entry("consumer", 16)));

    private static final String ALL_SCENES = String.join(",", SHARES.keySet());
    private static final int DEFAULT_REQUESTS = 2000;
    private static final int LEAST_OF_A_SCENE = 250;
    private static final int FULL_REQUESTS = 100_000;
    private static final String SCENES = System.getProperty("io.tidemark.sweep.scenes", ALL_SCENES);
    private static final int REQUESTS = Integer.getInteger("io.tidemark.sweep.requests", DEFAULT_REQUESTS);
    private static final long SEED = Long.getLong("io.tidemark.sweep.seed", 1);
    private static final int THREADS = Integer.getInteger("io.tidemark.sweep.threads", 1);

    /** These need a login in progress, a second controller, a metadata snapshot or a plugin to succeed. */
    private static final Set<ApiKey> ALWAYS_REFUSED = Set.of(
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.VOTE,
            ApiKey.BEGIN_QUORUM_EPOCH,
            ApiKey.END_QUORUM_EPOCH,
            ApiKey.FETCH_SNAPSHOT,
            ApiKey.ADD_RAFT_VOTER,
            ApiKey.REMOVE_RAFT_VOTER,
            ApiKey.UPDATE_RAFT_VOTER,
            ApiKey.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE);

    private final Results results = new Results();

    @Test
    void oursAnswersGeneratedRequestsAsKafkaDoes(@TempDir Path parent) throws Exception {
        Map<Scene, Integer> requests = new LinkedHashMap<>();
        Stream.of(SCENES.split(",")).forEach(name -> requests.put(Scene.read(name), requestsOf(name)));
        List<String> settings = Scene.resource("server.properties").lines().toList();
        try (PortReservation unused = PortReservation.reserve("127.0.0.1", 0);
                AdminServer ours = AdminServer.start(parent, false, settings);
                AdminServer kafka = AdminServer.start(parent, true, settings)) {
            try {
                new Sweep(kafka, ours, unused.port(), results).run(requests, SEED, THREADS);
            } finally {
                System.out.println(results);
                Path folder = Files.createDirectories(Results.FOLDER);
                Files.writeString(folder.resolve("kafka.log"), kafka.process().output());
                Files.writeString(folder.resolve("ours.log"), ours.process().output());
            }
        }

        assertThat(results.examples()).as("unexplained differences").isEmpty();
        assertThat(results.races).as("rounds that differed only at first").isLessThanOrEqualTo(3 + results.rounds / 10);
        if (SCENES.equals(ALL_SCENES) && REQUESTS >= DEFAULT_REQUESTS) {
            assertCoverage();
        }
    }

    private static int requestsOf(String scene) {
        int share = SHARES.getOrDefault(scene, 0);
        return share == 0 ? 1 : Math.max(Math.min(REQUESTS, LEAST_OF_A_SCENE), REQUESTS * share / 100);
    }

    private void assertCoverage() {
        List<ApiKey> served = EnumSet.allOf(ApiKey.class).stream()
                .filter(api -> !api.listeners().isEmpty())
                .toList();
        assertThat(served.stream().filter(api -> !results.succeeded.contains(api)))
                .as("APIs that never succeeded")
                .isSubsetOf(ALWAYS_REFUSED);
        assertThat(results.filledLists)
                .contains(
                        "Fetch records",
                        "Fetch abortedTransactions",
                        "DescribeProducers activeProducers",
                        "DescribeTransactions topics",
                        "DescribeGroups members",
                        "ConsumerGroupHeartbeat partitions",
                        "ShareGroupHeartbeat partitions",
                        "ShareFetch acquiredRecords",
                        "ReadShareGroupState stateBatches",
                        "StreamsGroupHeartbeat activeTasks",
                        "DescribeAcls acls",
                        "DescribeDelegationToken tokens");
        if (REQUESTS >= FULL_REQUESTS) {
            assertThat(served.stream()
                            .flatMap(AnswersBesideKafkaIT::versions)
                            .filter(version -> !results.versions.contains(version)))
                    .as("versions that were never compared")
                    .isEmpty();
        }
    }

    private static Stream<String> versions(ApiKey api) {
        return api.listeners().stream()
                .flatMap(listener -> IntStream.rangeClosed(api.minVersion(), api.maxStableVersion())
                        .mapToObj(version ->
                                listener.name().toLowerCase(Locale.ROOT) + " " + api.name() + " " + version));
    }
}
