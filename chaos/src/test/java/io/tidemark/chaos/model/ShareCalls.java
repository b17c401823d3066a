package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.chaos.model.Model.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The fault of share groups. */
final class ShareCalls {
    private ShareCalls() {}

    static void expireLocks(Trial trial) {
        if (!trial.model.hasLongSessions()
                || trial.model.has(Kind.REFUSED_PROBES)
                || !trial.shape.release().equals(Shape.NEWEST)) {
            return;
        }
        String id = trial.newName("app");
        try (var member =
                trial.get("var %s = ShareCalls.join(cluster, '%s')".formatted(id, id), () -> join(trial.cluster, id))) {
            trial.call(
                    "ShareCalls.awaitDelivery(cluster, " + id + ", 1)", () -> awaitDelivery(trial.cluster, member, 1));
            trial.chaos(
                    "group('" + id + "').expireLocks()",
                    chaos -> chaos.group(id).expireLocks());
            trial.call(
                    "ShareCalls.awaitDelivery(cluster, " + id + ", 2)", () -> awaitDelivery(trial.cluster, member, 2));
            trial.transcript.add(id + ".close()");
        }
    }

    static ShareConsumer<String, String> join(Cluster cluster, String id) {
        Map<String, Object> config = new HashMap<>(cluster.clientConfig());
        config.putAll(Map.of("group.id", id, "client.id", id, "fetch.max.wait.ms", "20", "metric.reporters", ""));
        ShareConsumer<String, String> member =
                new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        member.subscribe(List.of("probe"));
        return member;
    }

    /** Keeps writing, because a share group begins at the end of the log. */
    static void awaitDelivery(Cluster cluster, ShareConsumer<String, String> member, int count) {
        Wire.until("delivery " + count + " of a record", () -> {
            Wire.probe(cluster, cluster.partition("probe", 0).leader());
            return StreamSupport.stream(member.poll(Duration.ofMillis(100)).spliterator(), false)
                    .anyMatch(record -> record.deliveryCount().orElseThrow() == count);
        });
    }
}
