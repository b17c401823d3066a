package io.tidemark.beside.sweep;

import io.tidemark.beside.AdminScript;
import io.tidemark.beside.AdminServer;
import io.tidemark.broker.protocol.ApiKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Plays rounds of scenes. Some of Kafka's answers depend on races between its threads or on the hash of a generated id,
 * and scenes that run at the same time can disturb each other. So a round with an unexplained difference is repeated alone
 * at the end, and the difference counts if each repetition has one too.
 */
final class Sweep {
    private static final int REPETITIONS = Integer.getInteger("io.tidemark.sweep.repetitions", 3);

    /** The brokers that this scene registers would get the partitions of other scenes. */
    private static final String PLAYED_ALONE = "brokers";

    private final AdminServer kafka;
    private final AdminServer ours;
    private final int unusedPort;
    private final Results results;
    private final ConfigSamples configs;
    private final AtomicInteger names = new AtomicInteger();
    private final Queue<Played> differing = new ConcurrentLinkedQueue<>();

    private record Played(Scene scene, long seed, List<Round.Step> steps) {
        String name() {
            return scene.name() + "-" + seed;
        }

        List<String> signatures() {
            return steps.stream()
                    .filter(step -> !step.unexplained().isEmpty())
                    .map(Round.Step::signature)
                    .toList();
        }
    }

    Sweep(AdminServer kafka, AdminServer ours, int unusedPort, Results results) throws IOException {
        this.kafka = kafka;
        this.ours = ours;
        this.unusedPort = unusedPort;
        this.results = results;
        configs = new ConfigSamples(kafka.script());
    }

    /** @param requests how many requests to compare in each scene, at least */
    void run(Map<Scene, Integer> requests, long seed, int threads) throws Exception {
        for (AdminServer server : List.of(kafka, ours)) {
            server.script()
                    .ask(ApiKey.CREATE_TOPICS, "{topics: [{name: 'shared', numPartitions: 2, replicationFactor: 1}]}");
            server.script().awaitChanges();
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (boolean isAlone : List.of(true, false)) {
                CompletionService<Integer> running = new ExecutorCompletionService<>(pool);
                List<Scene> scenes = requests.keySet().stream()
                        .filter(scene -> scene.name().equals(PLAYED_ALONE) == isAlone)
                        .toList();
                scenes.forEach(scene -> running.submit(() -> playAll(scene, seed, requests.get(scene))));
                for (int i = 0; i < scenes.size(); i++) {
                    running.take().get();
                }
            }
        } finally {
            pool.shutdownNow();
        }
        for (Played round : differing) {
            repeat(round);
        }
    }

    private int playAll(Scene scene, long firstSeed, int requests) throws IOException {
        String marker = "marker" + Side.suffix(names.incrementAndGet());
        int count = 0;
        try (AdminScript toKafka = new AdminScript(kafka.folder(), marker);
                AdminScript toOurs = new AdminScript(ours.folder(), marker)) {
            for (long seed = firstSeed; count < requests; seed++) {
                Played round = play(scene, seed, toKafka, toOurs);
                count += round.steps.size();
                if (round.signatures().isEmpty()) {
                    results.add(round.name(), round.steps);
                } else {
                    Results.writeTrace(round.name() + "-first", round.steps);
                    differing.add(round);
                }
            }
        }
        System.out.println("Played " + count + " requests of the scene " + scene.name());
        return count;
    }

    private void repeat(Played first) throws IOException {
        Played round = first;
        for (int i = 0; i < REPETITIONS && !results.differences.keySet().containsAll(round.signatures()); i++) {
            round = play(first.scene, first.seed, kafka.script(), ours.script());
        }
        results.races += round.signatures().isEmpty() ? 1 : 0;
        results.add(round.name(), round.steps);
    }

    private Played play(Scene scene, long seed, AdminScript toKafka, AdminScript toOurs) throws IOException {
        int number = names.incrementAndGet();
        Round round = new Round(
                new Generator(scene, configs, seed),
                new Side(toKafka, number, unusedPort),
                new Side(toOurs, number, unusedPort));
        return new Played(scene, seed, round.play(scene));
    }
}
