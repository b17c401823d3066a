package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.world.Feature;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The configs of nodes and topics that the features of a run need, drawn from its seed. */
final class FeatureConfigs {
    private static final List<String> RELEASES =
            List.of("3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3");

    final Map<String, String> ofNodes = new TreeMap<>();
    final Map<String, String> ofTopics = new TreeMap<>();
    private final Set<Feature> features;
    private final SimulationOptions options;

    FeatureConfigs(RunName run, SimulationOptions options) {
        this.features = run.features();
        this.options = options;
        features.stream().sorted().forEach(feature -> add(feature, feature.random(run.seed())));
    }

    boolean isBefore(String release) {
        return RELEASES.subList(0, RELEASES.indexOf(release))
                .contains(ofNodes.getOrDefault("tidemark.kafka.release", ""));
    }

    private void add(Feature feature, SplittableRandom random) {
        switch (feature) {
            case COMPACTION -> addCompaction(random);
            case DELETION -> {
                ofNodes.put("log.initial.task.delay.ms", "300");
                ofNodes.put("log.retention.check.interval.ms", "700");
            }
            case COMPRESSION ->
                ofTopics.put(
                        "compression.type",
                        random.nextBoolean()
                                ? "producer"
                                : any(random, "uncompressed", "gzip", "snappy", "lz4", "zstd"));
            case OLDER_RELEASE -> addRelease(random);
            case TIERING -> {
                ofNodes.put("remote.log.storage.system.enable", "true");
                ofNodes.put("remote.log.manager.task.interval.ms", "200");
                ofNodes.put("rlmm.config.remote.log.metadata.topic.num.partitions", "1");
                ofTopics.put("remote.storage.enable", "true");
                ofTopics.put("internal.segment.bytes", "1200");
                ofTopics.put("local.retention.bytes", "300");
            }
            default -> {}
        }
    }

    private void addCompaction(SplittableRandom random) {
        ofNodes.put("log.cleaner.backoff.ms", any(random, "150", "600"));
        ofNodes.put("log.cleaner.threads", any(random, "1", "2"));
        ofNodes.put("log.cleaner.min.cleanable.ratio", any(random, "0.05", "0.3"));
        ofNodes.put("log.cleaner.delete.retention.ms", any(random, "500", "3000", "86400000"));
        // Small buffers and a throttle make a compaction take several steps and passes, between which faults fall.
        ofNodes.put("log.cleaner.io.buffer.size", any(random, "700", "524288"));
        ofNodes.put("log.cleaner.io.buffer.load.factor", any(random, "0.00001", "0.9", "0.9"));
        ofNodes.put("log.cleaner.io.max.bytes.per.second", any(random, "30000", "1e12"));
        // This closes the segments of the coordinators' topics, which cannot be small.
        ofNodes.put("log.roll.ms", "1500");
        if (!features.contains(Feature.TIERING) && !options.hasShareGroup()) {
            ofTopics.put("cleanup.policy", features.contains(Feature.DELETION) ? "compact,delete" : "compact");
            ofTopics.put("internal.segment.bytes", any(random, "600", "1500"));
        }
    }

    private void addRelease(SplittableRandom random) {
        int drawn = random.nextInt(RELEASES.indexOf(oldestRelease()), RELEASES.size());
        ofNodes.put("tidemark.kafka.release", RELEASES.get(drawn));
        if (drawn < RELEASES.indexOf("4.0")) {
            // These releases have no transaction.version.
            ofNodes.put("cluster.features", "");
        }
    }

    /** Returns the first release that has everything that the run uses. */
    private String oldestRelease() {
        if (options.groups != null || options.autoJoin) {
            return "4.2";
        }
        if (options.transactions != null && options.transactions.hasImplicitPartitions()) {
            return "4.0";
        }
        if (options.hasVoterChanges() || features.contains(Feature.TIERING)) {
            return "3.9";
        }
        return features.contains(Feature.DIRECTORIES) ? "3.7" : "3.3";
    }

    private static String any(SplittableRandom random, String... values) {
        return values[random.nextInt(values.length)];
    }

    @Override
    public String toString() {
        return "nodes " + ofNodes + ", topics " + ofTopics;
    }
}
