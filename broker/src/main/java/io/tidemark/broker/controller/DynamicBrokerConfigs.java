package io.tidemark.broker.controller;

import io.tidemark.broker.config.ConfigDefinition;
import io.tidemark.broker.config.ConfigKey;
import io.tidemark.broker.config.ReplicationKeys;
import io.tidemark.broker.config.TopicConfigs;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The broker configs that can be changed while the cluster runs (KIP-226): the defaults of topic configs, and some
 * configs of the broker itself. They are those of Kafka 4.4 without {@code listeners}, their protocols and their logins,
 * which this broker reads only at its start.
 */
final class DynamicBrokerConfigs {
    /** Configs that cannot be set in a node's configuration file. */
    static final ConfigDefinition DYNAMIC_ONLY = ReplicationKeys.dynamicOnly();

    private static final String LISTENER_PREFIX = "listener.name.";

    private static final SortedSet<String> OF_ALL_BROKERS = sorted(
            "background.threads",
            "config.providers",
            "errors.deadletterqueue.auto.create.topics.enable",
            "errors.deadletterqueue.topic.name.prefix",
            "follower.fetch.last.tiered.offset.enable",
            "group.consumer.assignment.interval.ms",
            "group.consumer.assignor.offload.enable",
            "group.coordinator.cached.buffer.max.bytes",
            "group.share.assignment.interval.ms",
            "group.share.assignor.offload.enable",
            "group.streams.assignment.interval.ms",
            "group.streams.assignor.offload.enable",
            "log.cleaner.backoff.ms",
            "log.cleaner.dedupe.buffer.size",
            "log.cleaner.io.buffer.load.factor",
            "log.cleaner.io.buffer.size",
            "log.cleaner.io.max.bytes.per.second",
            "log.cleaner.threads",
            "log.message.downconversion.enable",
            "log.message.timestamp.difference.max.ms",
            "max.connection.creation.rate",
            "max.connections",
            "max.connections.per.ip",
            "max.connections.per.ip.overrides",
            "metric.reporters",
            "num.io.threads",
            "num.network.threads",
            "num.recovery.threads.per.data.dir",
            "num.replica.fetchers",
            "producer.id.expiration.ms",
            "remote.fetch.max.wait.ms",
            "remote.list.offsets.request.timeout.ms",
            "remote.log.index.file.cache.total.size.bytes",
            "remote.log.manager.copier.thread.pool.size",
            "remote.log.manager.copy.max.bytes.per.second",
            "remote.log.manager.expiration.thread.pool.size",
            "remote.log.manager.fetch.max.bytes.per.second",
            "remote.log.manager.follower.thread.pool.size",
            "remote.log.reader.threads",
            "share.coordinator.cached.buffer.max.bytes",
            "transaction.partition.verification.enable");

    /** Configs that are set for each broker and have no default for all brokers. */
    private static final SortedSet<String> OF_ONE_BROKER = sorted(
            "cordoned.log.dirs",
            "principal.builder.class",
            "sasl.kerberos.kinit.cmd",
            "sasl.kerberos.min.time.before.relogin",
            "sasl.kerberos.principal.to.local.rules",
            "sasl.kerberos.service.name",
            "sasl.kerberos.ticket.renew.jitter",
            "sasl.kerberos.ticket.renew.window.factor",
            "sasl.login.refresh.buffer.seconds",
            "sasl.login.refresh.min.period.seconds",
            "sasl.login.refresh.window.factor",
            "sasl.login.refresh.window.jitter",
            "ssl.engine.factory.class",
            "ssl.provider",
            "ssl.secure.random.implementation");

    /** Configs that are set for one listener of a broker: its keys and certificates. */
    private static final SortedSet<String> OF_ONE_LISTENER = sorted(
            "ssl.key.password",
            "ssl.keystore.certificate.chain",
            "ssl.keystore.key",
            "ssl.keystore.location",
            "ssl.keystore.password",
            "ssl.keystore.type",
            "ssl.truststore.certificates",
            "ssl.truststore.location",
            "ssl.truststore.password",
            "ssl.truststore.type");

    /** Configs that can be set for all listeners and for one of them, with a default for all brokers. */
    private static final SortedSet<String> OF_ANY_LISTENER =
            sorted("max.connection.creation.rate", "max.connections", "num.network.threads");

    private static final SortedSet<String> THREAD_COUNTS = sorted(
            "background.threads",
            "log.cleaner.threads",
            "num.io.threads",
            "num.network.threads",
            "num.recovery.threads.per.data.dir",
            "num.replica.fetchers",
            "remote.log.manager.copier.thread.pool.size",
            "remote.log.manager.expiration.thread.pool.size",
            "remote.log.manager.follower.thread.pool.size",
            "remote.log.reader.threads");

    private static final SortedSet<String> NAMES = names();

    private final ConfigDefinition definition;

    /** @param definition the broker configs of the node's release */
    DynamicBrokerConfigs(ConfigDefinition definition) {
        this.definition = definition;
    }

    boolean contains(String name) {
        return NAMES.contains(name) && defined(name) != null;
    }

    /** Returns whether a config can be changed for all listeners, or under its own name for one of them. */
    boolean isWritable(String name) {
        return contains(name) || OF_ONE_LISTENER.contains(name);
    }

    boolean isThreadCount(String name) {
        return THREAD_COUNTS.contains(name) && definition.has(name);
    }

    /**
     * Returns the key by which a config is described. One of a single listener, or of a SASL mechanism on it, is like
     * that of all listeners, except for its name.
     */
    ConfigKey key(String name) {
        ConfigKey key = defined(name);
        key = key == null ? ofAllListeners(name) : key;
        return key == null ? ConfigKey.unknown(name) : key.withName(name);
    }

    /** Returns the config for all listeners that applies where the given one is not set; null if there is none. */
    @Nullable
    ConfigKey ofAllListeners(String name) {
        if (!name.startsWith(LISTENER_PREFIX)) {
            return null;
        }
        String ofListener = afterDot(name, LISTENER_PREFIX.length());
        ConfigKey key = defined(ofListener);
        return key == null ? defined(afterDot(ofListener, 0)) : key;
    }

    private @Nullable ConfigKey defined(String name) {
        ConfigKey key = definition.key(name);
        if (key == null) {
            return DYNAMIC_ONLY.key(name);
        }
        return key.isUndefinedInKafka() || !definition.has(name) ? null : key;
    }

    private static String afterDot(String name, int from) {
        return name.substring(name.indexOf('.', from) + 1);
    }

    /**
     * Returns why a config cannot be changed, or null if it can. Names that Kafka does not know can be changed.
     *
     * @param isForAll true if it is to be changed for all brokers
     */
    @Nullable
    String problem(String name, boolean isForAll) {
        if (OF_ONE_LISTENER.contains(name)) {
            return "it can only be changed for one listener, as in listener.name.ssl." + name;
        }
        if (name.startsWith(LISTENER_PREFIX) && OF_ANY_LISTENER.contains(afterDot(name, LISTENER_PREFIX.length()))) {
            return null;
        }
        if (isOfListener(name)) {
            return isForAll ? "it has no default for all brokers. Set it for each broker" : null;
        }
        if (name.startsWith(LISTENER_PREFIX) || (!contains(name) && definition.has(name))) {
            return "brokers read it only at their start. Set it in their configuration, and restart them;"
                    + " in a test, call ClusterNode.restartWith or Cluster.rollingRestart";
        }
        if (isForAll && contains(name) && OF_ONE_BROKER.contains(name)) {
            return "it has no default for all brokers. Set it for each broker";
        }
        return null;
    }

    /** Returns whether a config belongs to one listener and can be changed. */
    private static boolean isOfListener(String name) {
        int end = name.startsWith(LISTENER_PREFIX) ? name.indexOf('.', LISTENER_PREFIX.length()) : -1;
        return end > 0 && OF_ONE_LISTENER.contains(name.substring(end + 1));
    }

    private static SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        for (ConfigKey key : TopicConfigs.DEFINITION.keys()) {
            if (!key.synonyms().isEmpty()) {
                names.add(key.synonyms().getFirst().name());
            }
        }
        DYNAMIC_ONLY.keys().forEach(key -> names.add(key.name()));
        names.addAll(OF_ALL_BROKERS);
        names.addAll(OF_ONE_BROKER);
        return Collections.unmodifiableSortedSet(names);
    }

    private static SortedSet<String> sorted(String... names) {
        return Collections.unmodifiableSortedSet(new TreeSet<>(List.of(names)));
    }
}
