package io.tidemark.broker.config;

import static io.tidemark.broker.config.ConfigRule.atLeast;
import static io.tidemark.broker.config.ConfigRule.notEmpty;
import static io.tidemark.broker.config.ConfigRule.oneOf;
import static io.tidemark.broker.config.ConfigType.BOOLEAN;
import static io.tidemark.broker.config.ConfigType.CLASS;
import static io.tidemark.broker.config.ConfigType.INT;
import static io.tidemark.broker.config.ConfigType.LIST;
import static io.tidemark.broker.config.ConfigType.LONG;
import static io.tidemark.broker.config.ConfigType.STRING;

/**
 * Defines the configs for a node's identity, listeners, sockets, threads, metrics and quotas, with the names, types,
 * defaults and rules of Apache Kafka 4.4.
 */
final class NodeKeys {
    private NodeKeys() {}

    static void addTo(ConfigKeys keys) {
        keys.add("advertised.listeners", LIST, null, notEmpty());
        keys.add("alter.config.policy.class.name", CLASS, null);
        keys.add("background.threads", INT, "10", atLeast(1)).with(MissingFeatures.THREAD_POOLS);
        keys.add("client.quota.callback.class", CLASS, null).with(MissingFeatures.QUOTA_CALLBACK);
        keys.add("config.providers", LIST, "").with(MissingFeatures.CONFIG_PROVIDERS);
        keys.add("connections.max.idle.ms", LONG, "600000");
        keys.add("inter.broker.listener.name", STRING, null);
        keys.add("kafka.metrics.polling.interval.secs", INT, "10", atLeast(1)).with(MissingFeatures.METRICS);
        keys.add("kafka.metrics.reporters", LIST, "").with(MissingFeatures.METRICS);
        keys.add(
                "listener.security.protocol.map",
                STRING,
                "SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT");
        keys.add("listeners", LIST, "PLAINTEXT://:9092", notEmpty());
        keys.add("max.connection.creation.rate", INT, "2147483647", atLeast(0));
        keys.add("max.connections", INT, "2147483647", atLeast(0));
        keys.add("max.connections.per.ip", INT, "2147483647", atLeast(0));
        keys.add("max.connections.per.ip.overrides", STRING, "", new ConfigRule.HostCounts());
        keys.add("metric.reporters", LIST, "org.apache.kafka.common.metrics.JmxReporter")
                .with(MissingFeatures.METRICS);
        keys.add("metrics.num.samples", INT, "2", atLeast(1)).with(MissingFeatures.METRICS);
        keys.add("metrics.recording.level", STRING, "INFO").with(MissingFeatures.METRICS);
        keys.add("metrics.sample.window.ms", LONG, "30000", atLeast(1)).with(MissingFeatures.METRICS);
        keys.add("node.id", INT, null, atLeast(0));
        keys.add("num.io.threads", INT, "8", atLeast(1)).with(MissingFeatures.THREAD_POOLS);
        keys.add("num.network.threads", INT, "3", atLeast(1)).with(MissingFeatures.THREAD_POOLS);
        keys.add("process.roles", LIST, null, oneOf("broker", "controller"));
        keys.add("queued.max.request.bytes", LONG, "-1");
        keys.add(BrokerConfigs.CRASH_NOTICE_ENABLE, BOOLEAN, "true");
        keys.add(BrokerConfigs.FETCH_EARLY_RESPONSE_ENABLE, BOOLEAN, "true");
        keys.add(BrokerConfigs.ISR_EARLY_JOIN_ENABLE, BOOLEAN, "true");
        keys.add(
                BrokerConfigs.KAFKA_RELEASE,
                STRING,
                BrokerConfigs.OWN_RELEASE,
                oneOf(
                        "3.3",
                        "3.4",
                        "3.5",
                        "3.6",
                        "3.7",
                        "3.8",
                        "3.9",
                        "4.0",
                        "4.1",
                        "4.2",
                        "4.3",
                        BrokerConfigs.OWN_RELEASE));
        keys.add("queued.max.requests", INT, "500", atLeast(1))
                .with(new ConfigEffect.None("requests are handled as soon as they are read, without a queue"));
        keys.add(BrokerConfigs.QUOTA_WINDOW_NUM, INT, "11", atLeast(1));
        keys.add(BrokerConfigs.QUOTA_WINDOW_SIZE_SECONDS, INT, "1", atLeast(1));
        keys.add("request.timeout.ms", INT, "30000");
        keys.add(
                "security.inter.broker.protocol",
                STRING,
                "PLAINTEXT",
                oneOf("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"));
        keys.add("server.max.startup.time.ms", LONG, "9223372036854775807", atLeast(0))
                .with(new ConfigEffect.None("there is no time limit for the start"));
        keys.add("socket.connection.setup.timeout.max.ms", LONG, "30000")
                .with(new ConfigEffect.None("every connection attempt has the same timeout"));
        keys.add("socket.connection.setup.timeout.ms", LONG, "10000");
        keys.add("socket.listen.backlog.size", INT, "50", atLeast(1));
        keys.add("socket.receive.buffer.bytes", INT, "102400");
        keys.add("socket.request.max.bytes", INT, "104857600", atLeast(1));
        keys.add("socket.send.buffer.bytes", INT, "102400");
        keys.add(BrokerConfigs.TELEMETRY_MAX_BYTES, INT, "1048576", atLeast(1));
    }
}
