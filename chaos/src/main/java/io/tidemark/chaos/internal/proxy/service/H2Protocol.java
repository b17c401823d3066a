package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.UTF_16BE;

import io.tidemark.chaos.internal.proxy.sql.Dialect;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The protocol of H2's TCP server. Its messages have no length, but a client waits for each answer. So only the beginning of
 * a message is read, and all bytes until the answer belong to it.
 *
 * <p>A failed statement gets a lock timeout if its transaction has changes, which then stay. Otherwise it gets a deadlock,
 * which says that no changes are left, and for which no pool closes the connection.
 */
final class H2Protocol implements Protocol {
    private static final int PREPARE = 0;
    private static final int EXECUTE_QUERY = 2;
    private static final int EXECUTE_UPDATE = 3;
    private static final int CLOSE_COMMAND = 4;
    private static final int RESET_RESULT = 6;
    private static final int CLOSE_RESULT = 7;
    private static final int CHANGE_ID = 9;
    private static final int HAS_PENDING_TRANSACTION = 16;
    private static final int PREPARE_WITH_PARAMETERS = 18;
    private static final int EXECUTE_BATCH = 20;
    private static final int STATUS_ERROR = 0;
    private static final int DEADLOCK = 40_001;
    private static final int LOCK_TIMEOUT = 50_200;
    private static final int VERSION_OF_H2_2 = 20;

    /** No client gives this id to a command. */
    private static final int OWN_ID = -2;

    private final Conversation conversation;
    private final Wire requests;
    private final Wire answers;
    private final Recent<Integer, ServiceRequest> prepared = new Recent<>();
    private boolean hasSentLogin;
    private volatile int version;

    H2Protocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = conversation.requests;
        this.answers = conversation.answers;
    }

    /** A login begins with the lowest and the highest version of the protocol. */
    static boolean begins(ByteBuffer first) {
        return first.limit() >= 8
                && first.getInt(0) >= 6
                && first.getInt(4) >= Math.max(first.getInt(0), 17)
                && first.getInt(4) < 40;
    }

    @Override
    public void forwardRequest() throws IOException {
        if (!hasSentLogin) {
            hasSentLogin = true;
            passUntilAnswer(() -> version = answers.peek(8).getInt(4));
        } else if (conversation.expectsAnswer()) {
            requests.passArrived();
        } else {
            switch (field(0)) {
                case CLOSE_COMMAND -> {
                    prepared.remove(field(1));
                    requests.pass(8);
                }
                case RESET_RESULT, CLOSE_RESULT -> requests.pass(8);
                case CHANGE_ID -> requests.pass(12);
                case PREPARE, PREPARE_WITH_PARAMETERS -> prepare();
                case EXECUTE_QUERY, EXECUTE_UPDATE, EXECUTE_BATCH -> execute();
                default -> passUntilAnswer(() -> {});
            }
        }
    }

    private int field(int number) throws IOException {
        return requests.peek(4L * number + 4).getInt(4 * number);
    }

    private void passUntilAnswer(Call call) throws IOException {
        conversation.expect(() -> {
            answers.peekByte(0);
            call.onAnswer();
            answers.passArrived();
        });
        requests.passArrived();
    }

    private void prepare() throws IOException {
        int length = Math.max(0, field(2));
        ByteBuffer text = requests.peek(12 + 2L * length).position(12);
        String sql = text.asCharBuffer().toString();
        prepared.put(
                field(1),
                conversation.describe(Dialect.STANDARD.withoutValues(sql, sql.length() == length), text, "", UTF_16BE));
        passUntilAnswer(() -> {});
    }

    private void execute() throws IOException {
        ServiceRequest request = prepared.get(field(1), ServiceRequest.UNKNOWN);
        Call call = conversation.announce(version >= VERSION_OF_H2_2 ? request : request.thatCannotFail());
        if (!call.isFailed()) {
            passUntilAnswer(field(0) == EXECUTE_UPDATE ? () -> onUpdateCount(call) : call);
            return;
        }
        dropExecution();
        boolean rollsBack = Statements.startsWithCommit(request.name());
        conversation.expect(() -> answerWithError(rollsBack));
        if (rollsBack) {
            requests.writeInts(PREPARE, OWN_ID);
            write(requests, "ROLLBACK");
            requests.writeInts(EXECUTE_UPDATE, OWN_ID, 0, 0, CLOSE_COMMAND, OWN_ID);
        }
        requests.writeInts(HAS_PENDING_TRANSACTION);
    }

    /** The count follows the status. Waiting for it could block an answer of another form. */
    private void onUpdateCount(Call call) throws IOException {
        ByteBuffer answer = answers.arrived();
        if (version >= VERSION_OF_H2_2 && answer.limit() >= Integer.BYTES + Long.BYTES) {
            boolean isError = answer.getInt(0) == STATUS_ERROR;
            long rows = isError ? 0 : answer.getLong(Integer.BYTES);
            call.onDone(rows);
            if (!isError && rows == 0) {
                call.onNoRows();
            }
        }
        call.onAnswer();
    }

    private void dropExecution() throws IOException {
        int operation = requests.dropInt();
        // A query also has the id of its result, the most rows and the fetch size.
        requests.drop(operation == EXECUTE_QUERY ? 20 : 4);
        for (int rows = operation == EXECUTE_BATCH ? requests.dropInt() : 1; rows > 0; rows--) {
            H2Values.dropParameters(requests);
        }
        if (operation != EXECUTE_QUERY) {
            H2Values.dropKeyColumns(requests);
        }
    }

    private void answerWithError(boolean rollsBack) throws IOException {
        if (rollsBack) {
            dropSuccess(6); // two flags, the number of parameters
            dropSuccess(9); // the update count, auto-commit
        }
        dropSuccess(0);
        boolean hasChanges = answers.dropInt() != 0;
        answers.writeInts(STATUS_ERROR);
        write(answers, hasChanges ? "HYT00" : "40001");
        write(answers, ServiceRequest.ERROR_TEXT);
        answers.writeInts(-1, hasChanges ? LOCK_TIMEOUT : DEADLOCK, -1); // no SQL, the code, no stack trace
    }

    private void dropSuccess(int bytesAfterStatus) throws IOException {
        if (answers.dropInt() == STATUS_ERROR) {
            throw new IOException("H2 has refused what was sent in place of a statement");
        }
        answers.drop(bytesAfterStatus);
    }

    private static void write(Wire wire, String text) throws IOException {
        wire.writeInts(text.length());
        wire.write(text.getBytes(UTF_16BE));
    }
}
