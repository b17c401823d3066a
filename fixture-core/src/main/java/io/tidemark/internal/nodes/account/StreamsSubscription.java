package io.tidemark.internal.nodes.account;

import io.tidemark.broker.group.shared.ConsumerProtocol;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads what an instance of Kafka Streams tells its group when it joins with the classic protocol. */
final class StreamsSubscription {
    private static final String PROTOCOL = "stream";

    /** From this version on, it has the offsets of each task whose state is on the disk (KIP-441). */
    private static final int WITH_OFFSETS = 7;

    /** The latest supported version and the id of the process. */
    private static final int BEFORE_ENDPOINT = Integer.BYTES + 2 * Long.BYTES;

    private StreamsSubscription() {}

    /** Returns true if the member has found the state of a task in its {@code state.dir}. */
    static boolean hasLocalState(JoinGroupRequest join) {
        return join.protocols().stream().anyMatch(one -> one.name().equals(PROTOCOL) && hasOffsets(one.metadata()));
    }

    private static boolean hasOffsets(byte[] metadata) {
        try {
            byte[] userData = ConsumerProtocol.subscription(metadata).userData();
            ByteBuffer data = ByteBuffer.wrap(userData == null ? new byte[0] : userData);
            if (data.getInt() < WITH_OFFSETS) {
                return false;
            }
            data.position(data.position() + BEFORE_ENDPOINT);
            int endpointBytes = data.getInt();
            return data.position(data.position() + endpointBytes).getInt() > 0;
        } catch (InvalidMessageException | BufferUnderflowException | IllegalArgumentException e) {
            // Any client may give its protocol this name.
            return false;
        }
    }
}
