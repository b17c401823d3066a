package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.security.Security;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The cluster of a sequence: the number of its brokers, and the ways in which it differs from the simplest one. */
record Shape(int brokers, Set<Option> options, Security security, String release) {
    static final String NEWEST = "";

    enum Option {
        COMBINED,
        THREE_CONTROLLERS,
        TWO_LOG_DIRECTORIES,
        FIRST_ID_ZERO,
        FIXED_PORT,
        COMPACTED,
        TWO_PARTITIONS,
        MIN_ISR_TWO,
        AUTHORIZER,
        /** The fixture's default of one second, after which a busy machine can get any broker fenced. */
        SHORT_SESSIONS,
        /** The sequence runs applications. Only then are the next options drawn. */
        APPLICATIONS,
        /** Of each topic of the applications. */
        ONE_REPLICA,
        TIERED
    }

    /** Most often returns one broker, which is cheap. */
    static Shape drawForApplications(SplittableRandom random) {
        int brokers = Math.max(1, random.nextInt(-6, 4));
        Set<Option> options = EnumSet.of(Option.TWO_PARTITIONS, Option.ONE_REPLICA, Option.TIERED);
        options.removeIf(option -> random.nextInt(option == Option.TIERED ? 8 : 2) > 0);
        options.add(Option.APPLICATIONS);
        return new Shape(brokers, options, Security.NONE, NEWEST);
    }

    static Shape draw(SplittableRandom random) {
        Set<Option> options = EnumSet.range(Option.COMBINED, Option.SHORT_SESSIONS);
        options.removeIf(option -> random.nextInt(4) > 0);
        Security security =
                random.nextInt(4) > 0 ? Security.NONE : Security.values()[random.nextInt(Security.values().length)];
        // Kafka 3.3 has neither SCRAM nor several log directories with KRaft.
        String oldest = security.isScram() || options.contains(Option.TWO_LOG_DIRECTORIES) ? "3.8" : "3.3";
        String release =
                random.nextInt(4) > 0 ? NEWEST : List.of(oldest, "3.9", "4.0").get(random.nextInt(3));
        return new Shape(Math.min(3, random.nextInt(1, 7)), options, security, release);
    }

    boolean has(Option option) {
        return options.contains(option);
    }

    int partitions() {
        return has(Option.TWO_PARTITIONS) ? 2 : 1;
    }

    int minIsr() {
        return has(Option.MIN_ISR_TWO) && brokers == 3 ? 2 : 1;
    }

    List<Integer> brokerIds() {
        return ids(has(Option.FIRST_ID_ZERO) ? 0 : 1, brokers);
    }

    List<Integer> voterIds() {
        int voters = has(Option.THREE_CONTROLLERS) ? 3 : 1;
        return has(Option.COMBINED) ? brokerIds().subList(0, Math.min(voters, brokers)) : ids(1001, voters);
    }

    private static List<Integer> ids(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    /** Returns the shapes that are simpler in one way. */
    List<Shape> simpler() {
        List<Shape> simpler = new ArrayList<>();
        for (Option option : options) {
            Set<Option> fewer = EnumSet.copyOf(options);
            fewer.remove(option);
            simpler.add(new Shape(brokers, fewer, security, release));
        }
        simpler.add(new Shape(brokers, options, Security.NONE, release));
        simpler.add(new Shape(brokers, options, security, NEWEST));
        simpler.add(new Shape(Math.max(1, brokers - 1), options, security, release));
        simpler.removeIf(this::equals);
        return simpler;
    }

    Cluster.Builder builder(long seed, int port) {
        Cluster.Builder builder = Cluster.builder()
                .seed(seed)
                .brokers(brokers)
                .controllers(voterIds().size())
                .combined(has(Option.COMBINED))
                .security(security)
                .topic("orders", topic -> topic.partitions(partitions()).config("cleanup.policy", cleanupPolicy()))
                .topic("probe", topic -> topic.config("message.timestamp.type", "LogAppendTime"));
        config(port).forEach(builder::config);
        return has(Option.AUTHORIZER) ? builder.authorizer() : builder;
    }

    /** Returns {@link #builder} as Java. */
    String java(long seed, int port) {
        List<String> calls = new ArrayList<>();
        calls.add("Cluster.builder().seed(%sL).brokers(%s).controllers(%s).combined(%s).security(Security.%s)"
                .formatted(seed, brokers, voterIds().size(), has(Option.COMBINED), security.name()));
        calls.add("topic('orders', topic -> topic.partitions(%s).config('cleanup.policy', '%s'))"
                .formatted(partitions(), cleanupPolicy()));
        calls.add("topic('probe', topic -> topic.config('message.timestamp.type', 'LogAppendTime'))");
        config(port).forEach((name, value) -> calls.add("config('%s', '%s')".formatted(name, value)));
        return String.join("\n        .", calls) + (has(Option.AUTHORIZER) ? ".authorizer()" : "");
    }

    private String cleanupPolicy() {
        return has(Option.COMPACTED) ? "compact" : "delete";
    }

    private Map<String, String> config(int port) {
        Map<String, String> config = new TreeMap<>();
        config.put("offsets.topic.num.partitions", "1");
        config.put("transaction.state.log.num.partitions", "2");
        config.put("share.coordinator.state.topic.num.partitions", "1");
        config.put("min.insync.replicas", minIsr() > 1 ? "2" : "");
        config.put("tidemark.kafka.release", release);
        config.put("log.dirs", has(Option.TWO_LOG_DIRECTORIES) ? "a,b" : "");
        config.put("node.id", has(Option.FIRST_ID_ZERO) ? "0" : "");
        config.put("port", has(Option.FIXED_PORT) ? String.valueOf(port) : "");
        config.put("allow.everyone.if.no.acl.found", has(Option.AUTHORIZER) ? "true" : "");
        config.put("broker.session.timeout.ms", has(Option.SHORT_SESSIONS) ? "" : "3000");
        config.put("remote.log.storage.system.enable", has(Option.TIERED) ? "true" : "");
        if (has(Option.APPLICATIONS)) {
            // Nothing expires by itself while the test holds an application, however busy the machine is.
            config.put("broker.session.timeout.ms", "600000");
            config.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "600000");
            config.put("group.share.record.lock.duration.ms", "600000");
            config.put("group.share.max.record.lock.duration.ms", "600000");
            config.put("tidemark.group.disconnect.timeout.ms", "0");
            // Frequent heartbeats would cost more CPU time than the calls.
            config.put("broker.heartbeat.interval.ms", "1000");
            config.put("group.consumer.heartbeat.interval.ms", "300");
            config.put("group.share.heartbeat.interval.ms", "300");
            config.put("group.share.delivery.count.limit", "10");
            config.put("tidemark.share.auto.offset.reset", "earliest");
        }
        config.values().removeIf(String::isEmpty);
        return config;
    }
}
