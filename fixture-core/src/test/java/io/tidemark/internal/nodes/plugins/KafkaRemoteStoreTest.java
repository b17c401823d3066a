package io.tidemark.internal.nodes.plugins;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.log.remote.RemoteSegment;
import io.tidemark.broker.log.remote.RemoteStore;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import org.apache.kafka.server.log.remote.storage.RetriableRemoteStorageException;
import org.junit.jupiter.api.Test;

class KafkaRemoteStoreTest {
    private static final RemoteSegment SEGMENT = new RemoteSegment(
            new TopicIdPartition(new Uuid(1, 2), new TopicPartition("orders", 0)),
            new Uuid(3, 4),
            0,
            10,
            1_000,
            500,
            new TreeMap<>(Map.of(0, 0L)),
            false,
            new RemoteSegment.Status(RemoteSegment.State.COPY_STARTED, 1, 1_000, null));

    private static RemoteStore storeThatThrows(RemoteStorageException failure) {
        ClassLoader loader = RemoteStorageManager.class.getClassLoader();
        Object plugin = Proxy.newProxyInstance(
                loader, new Class<?>[] {RemoteStorageManager.class}, (proxy, method, arguments) -> {
                    throw failure;
                });
        return KafkaRemoteStore.of(plugin, loader);
    }

    /** The broker keeps a partial copy after this exception, and deletes it after any other (KAFKA-19981). */
    @Test
    void aRetriableFailureOfThePluginMeansThatTheStoreIsUnavailable() {
        RemoteStorageException failure = new RetriableRemoteStorageException("the bucket is busy");

        assertThatThrownBy(() -> storeThatThrows(failure).delete(SEGMENT))
                .isInstanceOf(RemoteStore.UnavailableException.class)
                .hasCause(failure);
    }

    @Test
    void anyOtherFailureIsAnOrdinaryError() {
        RemoteStorageException failure = new RemoteStorageException("access denied");

        assertThatThrownBy(() -> storeThatThrows(failure).delete(SEGMENT))
                .isExactlyInstanceOf(IOException.class)
                .hasCause(failure);
    }
}
