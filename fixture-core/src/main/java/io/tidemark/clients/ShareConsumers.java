package io.tidemark.clients;

import io.tidemark.broker.types.ApiStatus;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Deserializer;

/**
 * Creates consumers of share groups (KIP-932), which exist in kafka-clients since 4.0.
 *
 * <pre>{@code
 * Object consumer = ShareConsumers.create(clients, String.class, Long.class, Map.of("group.id", "billing"));
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public final class ShareConsumers {
    private static final String TYPE = "org.apache.kafka.clients.consumer.KafkaShareConsumer";
    private static final int SHARE_GROUP_HEARTBEAT = 76;
    private static final int SHARE_FETCH = 78;
    private static final String AUTO_OFFSET_RESET = "share.auto.offset.reset";
    private static final long CONFIG_TIMEOUT_MS = 20_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

    private ShareConsumers() {}

    /**
     * Throws an exception if the cluster does not support share groups.
     *
     * @throws IllegalArgumentException if it does not; the message says what to use instead
     */
    public static void requireServed(TargetCluster cluster, Object point) {
        requireServedTo("inject " + point, cluster);
    }

    static void requireServedTo(String task, TargetCluster cluster) {
        if (!cluster.serves(SHARE_GROUP_HEARTBEAT) || !cluster.serves(SHARE_FETCH)) {
            throw new IllegalArgumentException("Cannot " + task + ": the brokers of " + cluster
                    + " do not support share groups (KIP-932), so a ShareConsumer would wait forever;"
                    + " use a Consumer with a group.id instead");
        }
    }

    /**
     * Creates a {@code KafkaShareConsumer} by reflection, because this class is also compiled with kafka-clients before
     * 4.0.
     */
    public static Object create(Clients clients, Class<?> key, Class<?> value, Map<String, ?> settings) {
        clients.check("ShareConsumer", settings, ConsumerConfig.configNames());
        Map<String, Object> all = clients.reader("share-consumer", clients.withDeserializers(key, value, settings));
        clients.local.addConsumer(String.valueOf(all.get("client.id")), settings.containsKey("group.id"));
        readFromTheBeginning(clients, String.valueOf(all.get("group.id")));
        try {
            Class<?> type = Class.forName(TYPE);
            Object consumer = type.getConstructor(Map.class, Deserializer.class, Deserializer.class)
                    .newInstance(all, Clients.deserializer(key, "key", all), Clients.deserializer(value, "value", all));
            Method close = type.getMethod("close", Duration.class);
            return clients.closedLater(consumer, () -> close(close, consumer));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Cannot make a " + TYPE + " with the kafka-clients on the class path; expected 4.0 or later: " + e,
                    e);
        }
    }

    /**
     * Makes a new group read all records, as the fixture's other consumers do. For share groups this is a config of the
     * group, not of its consumers. A group that has the config keeps it.
     */
    private static void readFromTheBeginning(Clients clients, String groupId) {
        // Older kafka-clients do not have this constant.
        ConfigResource group = new ConfigResource(ConfigResource.Type.valueOf("GROUP"), groupId);
        try (Admin admin = Admin.create(clients.common("admin", Map.of()))) {
            Config current = admin.describeConfigs(List.of(group))
                    .all()
                    .get(CONFIG_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .get(group);
            ConfigEntry reset = current == null ? null : current.get(AUTO_OFFSET_RESET);
            if (reset == null || reset.isDefault()) {
                ConfigEntry earliest = new ConfigEntry(AUTO_OFFSET_RESET, "earliest");
                admin.incrementalAlterConfigs(
                                Map.of(group, List.of(new AlterConfigOp(earliest, AlterConfigOp.OpType.SET))))
                        .all()
                        .get(CONFIG_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(
                    "Cannot set [" + AUTO_OFFSET_RESET + "] of share group [" + groupId + "]: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "Interrupted while the configs of share group [" + groupId + "] were set", e);
        }
    }

    private static void close(Method close, Object consumer) {
        try {
            close.invoke(consumer, CLOSE_TIMEOUT);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot close " + consumer + ": " + e, e);
        }
    }
}
