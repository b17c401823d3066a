package io.tidemark.broker.config;

import java.util.ArrayList;
import java.util.List;

/** Checks the configs whose valid values depend on each other, by the rules of Apache Kafka 4.4. */
public final class RelatedConfigs {
    /** The least memory of a cleaner thread for the keys of a log. */
    private static final long CLEANER_THREAD_BYTES = 1024 * 1024;

    private static final List<Order> ORDERS = orders();

    private RelatedConfigs() {}

    /** Requires one config to be at most as large as another one, or less if {@code isStrict}. */
    private record Order(String smaller, String larger, boolean isStrict) {}

    /** @throws InvalidConfigException if two values do not fit together; the message names both */
    public static void check(ConfigValues node) {
        for (Order order : ORDERS) {
            long difference = node.longValue(order.larger) - node.longValue(order.smaller);
            if (difference < 0 || (order.isStrict && difference == 0)) {
                throw problem(node, order.smaller, order.larger, order.isStrict ? "less than" : "at most");
            }
        }
        checkCleaners(node);
        checkConnections(node);
        checkEarlyListeners(node);
    }

    /** @throws InvalidConfigException if two values of a topic do not fit together */
    public static void checkTopic(ConfigValues topic) {
        if (topic.longValue(TopicConfigs.MIN_COMPACTION_LAG_MS) > topic.longValue(TopicConfigs.MAX_COMPACTION_LAG_MS)) {
            throw problem(topic, TopicConfigs.MIN_COMPACTION_LAG_MS, TopicConfigs.MAX_COMPACTION_LAG_MS, "at most");
        }
    }

    private static void checkCleaners(ConfigValues node) {
        String buffer = "log.cleaner.dedupe.buffer.size";
        String threads = "log.cleaner.threads";
        if (node.longValue(buffer) / Math.max(1, node.intValue(threads)) <= CLEANER_THREAD_BYTES) {
            throw problem(node, threads, buffer, "less than the number of MiB in");
        }
    }

    private static void checkConnections(ConfigValues node) {
        String delay = "connection.failed.authentication.delay.ms";
        long idleMs = node.longValue(BrokerConfigs.CONNECTIONS_MAX_IDLE_MS);
        if (idleMs >= 0 && idleMs <= node.longValue(delay)) {
            throw problem(node, delay, BrokerConfigs.CONNECTIONS_MAX_IDLE_MS, "less than");
        }
        long queuedBytes = node.longValue(BrokerConfigs.QUEUED_MAX_REQUEST_BYTES);
        if (queuedBytes > 0 && queuedBytes < node.longValue(BrokerConfigs.SOCKET_REQUEST_MAX_BYTES)) {
            throw problem(
                    node, BrokerConfigs.SOCKET_REQUEST_MAX_BYTES, BrokerConfigs.QUEUED_MAX_REQUEST_BYTES, "at most");
        }
        String overrides = node.stringValue(BrokerConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES);
        if (node.intValue(BrokerConfigs.MAX_CONNECTIONS_PER_IP) == 0 && overrides.isBlank()) {
            throw new InvalidConfigException("Config " + BrokerConfigs.MAX_CONNECTIONS_PER_IP
                    + " is [0], which allows no client to connect; allow some addresses with "
                    + BrokerConfigs.MAX_CONNECTIONS_PER_IP_OVERRIDES + ", as in 127.0.0.1:100, or set at least 1");
        }
    }

    private static void checkEarlyListeners(ConfigValues node) {
        String name = "early.start.listeners";
        List<String> listeners = node.listValue(BrokerConfigs.LISTENERS);
        for (String early : node.isPresent(name) ? node.listValue(name) : List.<String>of()) {
            if (listeners.stream().noneMatch(listener -> listener.startsWith(early + "://"))) {
                throw new InvalidConfigException("Config " + name + " has a listener [" + early
                        + "]; expected names of listeners in " + BrokerConfigs.LISTENERS + " " + listeners);
            }
        }
    }

    private static InvalidConfigException problem(ConfigValues node, String name, String limit, String expected) {
        return new InvalidConfigException("Config " + name + " is [" + node.text(name) + "], and " + limit + " is ["
                + node.text(limit) + "]; expected " + name + " to be " + expected + " " + limit
                + ". Change one of them");
    }

    private static List<Order> orders() {
        List<Order> orders = new ArrayList<>();
        for (String group : List.of("group.consumer.", "group.share.", "group.streams.")) {
            addRange(orders, group, "heartbeat.interval.ms");
            addRange(orders, group, "session.timeout.ms");
            addRange(orders, group, "assignment.interval.ms");
            orders.add(new Order(group + "heartbeat.interval.ms", group + "session.timeout.ms", true));
        }
        addRange(orders, "group.share.", "delivery.count.limit");
        addRange(orders, "group.share.", "partition.max.record.locks");
        addRange(orders, "group.share.", "record.lock.duration.ms");
        addOrder(orders, "group.share.max.size", "group.share.max.share.sessions");
        addOrder(orders, "group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
        addOrder(orders, "group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas");
        addOrder(orders, "group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms");
        // A fetch that waits longer would make a healthy follower look like a failed one.
        addOrder(orders, BrokerConfigs.REPLICA_FETCH_WAIT_MAX_MS, BrokerConfigs.REPLICA_LAG_TIME_MAX_MS);
        addOrder(orders, BrokerConfigs.REPLICA_FETCH_WAIT_MAX_MS, BrokerConfigs.REPLICA_SOCKET_TIMEOUT_MS);
        return List.copyOf(orders);
    }

    private static void addRange(List<Order> orders, String prefix, String name) {
        addOrder(orders, prefix + "min." + name, prefix + name);
        addOrder(orders, prefix + name, prefix + "max." + name);
    }

    private static void addOrder(List<Order> orders, String smaller, String larger) {
        orders.add(new Order(smaller, larger, false));
    }
}
