package io.tidemark.chaos.gateway.sql;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The protocol of H2's TCP server. Its messages have no length, but a client waits for each answer. So the reader looks at
 * the beginning of a message, and skips all bytes until the answer.
 */
final class H2Protocol implements Protocol {
    private static final int PREPARE = 0;
    private static final int EXECUTE_QUERY = 2;
    private static final int EXECUTE_UPDATE = 3;
    private static final int CLOSE_COMMAND = 4;
    private static final int RESET_RESULT = 6;
    private static final int CLOSE_RESULT = 7;
    private static final int CHANGE_ID = 9;
    private static final int PREPARE_WITH_PARAMETERS = 18;
    private static final int EXECUTE_BATCH = 20;

    private final Map<Integer, String> prepared = new HashMap<>();
    private boolean isSkipping = true;

    /** A login begins with the lowest and the highest version of the protocol. */
    static boolean isLogin(int first, int second) {
        return first >= 6 && second >= Math.max(first, 17) && second < 40;
    }

    @Override
    public List<String> read(ByteBuffer bytes, boolean isAnswered) {
        isSkipping &= !isAnswered;
        List<String> executed = List.of();
        while (!isSkipping) {
            if (!hasBeginning(bytes.slice())) {
                return executed;
            }
            int operation = bytes.getInt();
            switch (operation) {
                case CLOSE_COMMAND -> prepared.remove(bytes.getInt());
                case RESET_RESULT, CLOSE_RESULT -> bytes.getInt();
                case CHANGE_ID -> bytes.getLong();
                case PREPARE, PREPARE_WITH_PARAMETERS -> {
                    int id = bytes.getInt();
                    int length = kept(bytes.getInt());
                    prepared.put(
                            id,
                            Statements.withoutValues(
                                    bytes.asCharBuffer().limit(length).toString()));
                    isSkipping = true;
                }
                case EXECUTE_QUERY, EXECUTE_UPDATE, EXECUTE_BATCH -> {
                    executed = List.of(prepared.getOrDefault(bytes.getInt(), "?"));
                    isSkipping = true;
                }
                default -> isSkipping = true;
            }
        }
        bytes.position(bytes.limit());
        return executed;
    }

    /** Returns true if all has arrived that is read of the next message. */
    private static boolean hasBeginning(ByteBuffer message) {
        int size = message.remaining();
        return size >= 4
                && switch (message.getInt(0)) {
                    case PREPARE, PREPARE_WITH_PARAMETERS ->
                        size >= 12 && size >= 12 + Character.BYTES * kept(message.getInt(8));
                    case CHANGE_ID -> size >= 12;
                    case CLOSE_COMMAND, RESET_RESULT, CLOSE_RESULT, EXECUTE_QUERY, EXECUTE_UPDATE, EXECUTE_BATCH ->
                        size >= 8;
                    default -> true;
                };
    }

    private static int kept(int characters) {
        return Math.max(0, Math.min(characters, MOST_BYTES / Character.BYTES));
    }
}
