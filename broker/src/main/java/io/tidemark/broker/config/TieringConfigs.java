package io.tidemark.broker.config;

import static io.tidemark.broker.config.TopicConfigs.CLEANUP_POLICY;
import static io.tidemark.broker.config.TopicConfigs.LOCAL_RETENTION_BYTES;
import static io.tidemark.broker.config.TopicConfigs.LOCAL_RETENTION_MS;
import static io.tidemark.broker.config.TopicConfigs.REMOTE_COPY_LAG_BYTES;
import static io.tidemark.broker.config.TopicConfigs.REMOTE_COPY_LAG_MS;
import static io.tidemark.broker.config.TopicConfigs.REMOTE_LOG_COPY_DISABLE;
import static io.tidemark.broker.config.TopicConfigs.REMOTE_LOG_DELETE_ON_DISABLE;
import static io.tidemark.broker.config.TopicConfigs.REMOTE_STORAGE_ENABLE;
import static io.tidemark.broker.config.TopicConfigs.RETENTION_BYTES;
import static io.tidemark.broker.config.TopicConfigs.RETENTION_MS;

/** The names of broker configs for tiered storage, and the rules of Apache Kafka 4.4 for the configs of tiered topics. */
public final class TieringConfigs {
    public static final String ENABLE = "remote.log.storage.system.enable";
    public static final String TASK_INTERVAL_MS = "remote.log.manager.task.interval.ms";

    /** The folder of the default store, beside the first log directory. */
    public static final String DEFAULT_FOLDER = "remote-storage";

    private static final long LIKE_TOTAL = -2;

    private TieringConfigs() {}

    /** Returns a limit of the local retention, which by default is that of the total retention; -1 for none. */
    public static long localLimit(ConfigValues topic, String local, String total) {
        return topic.longValue(topic.longValue(local) == LIKE_TOTAL ? total : local);
    }

    /**
     * Checks the configs of a topic that is tiered, or was so until this change.
     *
     * @throws InvalidConfigException if they do not fit together; the message says what to change
     */
    public static void check(ConfigValues topic, ConfigValues node) {
        if (!topic.booleanValue(REMOTE_STORAGE_ENABLE)) {
            require(
                    topic.booleanValue(REMOTE_LOG_DELETE_ON_DISABLE),
                    topic,
                    REMOTE_STORAGE_ENABLE,
                    "which deletes the remote segments; confirm that with " + REMOTE_LOG_DELETE_ON_DISABLE
                            + "=true, or keep them with " + REMOTE_LOG_COPY_DISABLE + "=true instead");
            return;
        }
        require(
                node.booleanValue(ENABLE),
                topic,
                REMOTE_STORAGE_ENABLE,
                "but the cluster has no tiered storage; start all nodes with " + ENABLE + "=true");
        require(
                !topic.listValue(CLEANUP_POLICY).contains("compact"),
                topic,
                CLEANUP_POLICY,
                "but a tiered topic cannot be compacted; set it to delete");
        checkRetention(topic);
    }

    /** @throws InvalidConfigException if the local retention exceeds the total one, or the lag of copies the local one */
    public static void checkRetention(ConfigValues topic) {
        checkLimits(topic, REMOTE_COPY_LAG_MS, LOCAL_RETENTION_MS, RETENTION_MS);
        checkLimits(topic, REMOTE_COPY_LAG_BYTES, LOCAL_RETENTION_BYTES, RETENTION_BYTES);
    }

    private static void checkLimits(ConfigValues topic, String lag, String local, String total) {
        long totalLimit = topic.longValue(total);
        long localLimit = localLimit(topic, local, total);
        require(
                totalLimit < 0 || (localLimit >= 0 && localLimit <= totalLimit),
                topic,
                local,
                "but must not exceed " + total + " [" + totalLimit + "]");
        require(
                localLimit < 0 || topic.longValue(lag) <= localLimit,
                topic,
                lag,
                "but must not exceed the local retention [" + localLimit + "]");
        require(
                !topic.booleanValue(REMOTE_LOG_COPY_DISABLE) || localLimit == totalLimit,
                topic,
                local,
                "but nothing is copied any more; set it to -2 or to the value of " + total);
    }

    private static void require(boolean holds, ConfigValues topic, String name, String problem) {
        if (!holds) {
            throw new InvalidConfigException("Config " + name + " is [" + topic.text(name) + "], " + problem);
        }
    }
}
