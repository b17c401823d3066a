package io.tidemark.chaos.internal.proxy.service;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A statement that is prepared on the server. A client may send the types of the parameters only once. If that execution is
 * dropped, the next one must bring them to the server.
 */
final class MySqlStatement {
    /** The command, the id, flags, and the number of iterations. */
    private static final int FIXED_BYTES = 10;

    final ServiceRequest request;
    volatile int parameters;

    private byte[] unsentTypes = new byte[0];

    MySqlStatement(ServiceRequest request) {
        this.request = request;
    }

    void keepTypes(ByteBuffer execution, boolean hasAttributes) throws IOException {
        if (parameters == 0) {
            return;
        }
        long count = skipToTypes(execution, hasAttributes);
        int start = execution.position();
        if (execution.get() != 0) {
            for (long i = 0; i < count; i++) {
                MySqlPackets.skip(execution, 2);
                MySqlPackets.skip(execution, hasAttributes ? MySqlPackets.number(execution) : 0);
            }
            unsentTypes = new byte[execution.position() - start];
            execution.get(start, unsentTypes);
        }
    }

    void passExecution(MySqlPackets requests, boolean hasAttributes) throws IOException {
        byte[] types = unsentTypes;
        if (types.length > 0) {
            unsentTypes = new byte[0];
            ByteBuffer execution = requests.payload();
            skipToTypes(execution, hasAttributes);
            if (execution.get(execution.position()) == 0) {
                requests.passWith(execution.position(), types);
                return;
            }
        }
        requests.pass();
    }

    /** Moves to the byte that says whether types follow. Returns the number of values. */
    private long skipToTypes(ByteBuffer execution, boolean hasAttributes) throws IOException {
        MySqlPackets.skip(execution, FIXED_BYTES);
        long count = hasAttributes ? MySqlPackets.number(execution) : parameters;
        MySqlPackets.skip(execution, (count + 7) / 8);
        return count;
    }
}
