package io.tidemark.internal.nodes.account;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request of a client that is being entered into the account, or its answer. */
record Call(
        When when,
        int nodeId,
        long linkId,
        ClientProfile client,
        ApiKey api,
        Newest<Uuid, String> topicNames,
        Newest<List<Object>, ErrorSeen> errors) {
    /** Returns a key for the connection. A restarted node gives the same numbers to the links of other clients. */
    List<Object> connection() {
        return List.of(nodeId, linkId, client.id());
    }

    /** Returns a key for a partition on this connection. Keys are lists, because records hash slowly in a cold JVM. */
    List<Object> connection(TopicPartition partition) {
        return List.of(nodeId, linkId, client.id(), partition);
    }

    /** A client knows the id of a topic only from an answer with metadata, which has passed the account too. */
    TopicPartition partition(String topic, Uuid topicId, int partition) {
        String name = topic.isEmpty() ? topicNames.get(topicId) : AccountKeeper.shortened(topic);
        return new TopicPartition(name == null ? topicId.toString() : name, partition);
    }

    /** Enters the result for one subject of the request. Returns true if it is no error. */
    boolean succeeds(Object subject, short errorCode, @Nullable String message) {
        String name = AccountKeeper.shortened(subject.toString());
        List<Object> key = List.of(client.id(), api, name);
        ErrorCode error = ErrorCode.forCode(errorCode);
        if (error == ErrorCode.NONE) {
            errors.update(key, ErrorSeen::overcome);
            return true;
        }
        ErrorSeen before = errors.get(key);
        int count = before != null && before.error() == error && !before.isOvercome() ? before.count() + 1 : 1;
        errors.put(
                key,
                new ErrorSeen(when, client.id(), api, name, error, AccountKeeper.shortened(message), count, false));
        return false;
    }
}
