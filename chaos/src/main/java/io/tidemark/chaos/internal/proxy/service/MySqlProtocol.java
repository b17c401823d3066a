package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;

/**
 * The protocol of MySQL and MariaDB. A failed statement is replaced by a command without an effect, and a failed commit by a
 * rollback. The error takes the place of its answer.
 */
final class MySqlProtocol implements Protocol {
    private static final int VERSION = 10;

    private static final int COMPRESSION = 0x20 | (1 << 26);
    private static final int PROTOCOL_41 = 0x200;
    private static final int SSL = 0x800;
    private static final int DEPRECATE_EOF = 1 << 24;
    private static final int OPTIONAL_METADATA = 1 << 25;
    private static final int QUERY_ATTRIBUTES = 1 << 27;

    private static final int QUIT = 0x01;
    private static final int INIT_DB = 0x02;
    private static final int QUERY = 0x03;
    private static final int FIELD_LIST = 0x04;
    private static final int STATISTICS = 0x09;
    private static final int PING = 0x0e;
    private static final int CHANGE_USER = 0x11;
    private static final int PREPARE = 0x16;
    private static final int EXECUTE = 0x17;
    private static final int SEND_LONG_DATA = 0x18;
    private static final int CLOSE = 0x19;
    private static final int RESET = 0x1a;
    private static final int SET_OPTION = 0x1b;
    private static final int FETCH = 0x1c;
    private static final int RESET_CONNECTION = 0x1f;
    private static final int BULK_EXECUTE = 0xfa;

    /** With this id, a client of MariaDB executes a statement before it knows the real one. */
    private static final int LAST_PREPARED = -1;

    /** What {@code setAutoCommit(true)} sends. Other drivers send a commit first. */
    private static final Pattern AUTO_COMMIT_ON = Pattern.compile(
            "\\s*+set\\s++(session\\s++|@@(session\\.)?)?autocommit\\s*+=\\s*+(1|on|true)[\\s;]*+",
            Pattern.CASE_INSENSITIVE);

    private final Conversation conversation;
    private final MySqlPackets requests;
    private final MySqlAnswers answers;
    private final Recent<Integer, MySqlStatement> prepared = new Recent<>();
    private volatile int offered;
    private boolean hasSentLogin;
    private boolean hasAttributes;

    MySqlProtocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = new MySqlPackets(conversation.requests);
        this.answers = new MySqlAnswers(conversation.answers);
    }

    static boolean begins(ByteBuffer first) {
        return first.limit() > 32
                && Integer.reverseBytes(first.getInt(0)) == first.limit() - MySqlPackets.HEADER_BYTES
                && first.get(MySqlPackets.HEADER_BYTES) == VERSION;
    }

    @Override
    public void forwardUnasked(Wire wire) throws IOException {
        if (offered == 0) {
            ByteBuffer greeting = new MySqlPackets(wire).payload();
            int endOfName = ISO_8859_1.decode(greeting.slice()).toString().indexOf(0);
            offered = greeting.getChar(endOfName + 14) | (greeting.getChar(endOfName + 19) << 16);
        }
        answers.passOne();
    }

    @Override
    public void forwardRequest() throws IOException {
        if (!hasSentLogin) {
            forwardLogin();
        } else if (answers.awaitsFile) {
            answers.awaitsFile = requests.length() > 0;
            requests.pass();
        } else if (requests.sequence() != 0) {
            requests.pass();
        } else {
            forwardCommand();
        }
    }

    private void forwardLogin() throws IOException {
        hasSentLogin = true;
        int agreed = offered & requests.payload().getInt();
        hasAttributes = (agreed & QUERY_ATTRIBUTES) != 0;
        answers.hasEofPackets = (agreed & DEPRECATE_EOF) == 0;
        if ((agreed & SSL) != 0) {
            conversation.continueWith(new TlsProtocol(conversation));
        } else if ((agreed & (PROTOCOL_41 | COMPRESSION | OPTIONAL_METADATA)) != PROTOCOL_41) {
            conversation.continueUnread();
        } else {
            conversation.expect(answers::passLogin);
        }
        requests.pass();
    }

    private void forwardCommand() throws IOException {
        switch (requests.type()) {
            case QUERY -> execute(new MySqlStatement(statement(hasAttributes)));
            case EXECUTE, BULK_EXECUTE ->
                execute(prepared.get(requests.payload().getInt(1), new MySqlStatement(ServiceRequest.UNKNOWN)));
            case PREPARE -> {
                MySqlStatement statement = new MySqlStatement(statement(false));
                prepared.put(LAST_PREPARED, statement);
                pass(() -> answers.passPrepared(statement, prepared));
            }
            case CLOSE -> {
                prepared.remove(requests.payload().getInt(1));
                requests.pass();
            }
            case QUIT, SEND_LONG_DATA -> requests.pass();
            case INIT_DB -> {
                conversation.onUse(UTF_8.decode(requests.payload().position(1)).toString());
                pass(answers::passOne);
            }
            case STATISTICS, PING, RESET, SET_OPTION, RESET_CONNECTION -> pass(answers::passOne);
            case FIELD_LIST, FETCH -> pass(answers::passRows);
            case CHANGE_USER -> pass(answers::passLogin);
            default -> conversation.continueUnread();
        }
    }

    private void pass(Conversation.Answer answer) throws IOException {
        conversation.expect(answer);
        requests.pass();
    }

    private ServiceRequest statement(boolean countsAttributes) throws IOException {
        ByteBuffer payload = requests.payload();
        if (countsAttributes && payload.get(1) != 0) {
            return ServiceRequest.UNKNOWN;
        }
        ByteBuffer text = MySqlPackets.skip(payload, countsAttributes ? 3 : 1);
        String sql = UTF_8.decode(text.slice()).toString();
        if (requests.type() == QUERY
                && answers.hasChangesToCommit()
                && AUTO_COMMIT_ON.matcher(sql).matches()) {
            return ServiceRequest.ofSql("COMMIT");
        }
        return conversation.describe(
                answers.dialect().withoutValues(sql, payload.limit() == requests.length()), text, "DO 0", UTF_8);
    }

    private void execute(MySqlStatement statement) throws IOException {
        Call call = conversation.announce(statement.request);
        if (call.isFailed()) {
            fail(statement);
        } else if (requests.type() == EXECUTE) {
            conversation.expect(() -> answers.passResults(call, statement.request.isChange()));
            statement.passExecution(requests, hasAttributes);
        } else {
            pass(() -> answers.passResults(call, statement.request.isChange()));
        }
    }

    private void fail(MySqlStatement statement) throws IOException {
        int command = requests.type();
        if (command == EXECUTE) {
            if (requests.payload().getInt(1) == LAST_PREPARED) {
                conversation.awaitAnswers(); // They have the number of parameters.
            }
            statement.keepTypes(requests.payload(), hasAttributes);
        }
        String id = command == QUERY
                ? ""
                : ISO_8859_1.decode(requests.payload().slice(1, 4)).toString();
        int sequence = requests.drop();
        conversation.expect(() -> answers.replaceByError(sequence));
        if (Statements.startsWithCommit(statement.request.name())) {
            requests.write(0, QUERY, (hasAttributes ? "\0\1" : "") + "ROLLBACK");
        } else {
            // Like an execution, a reset discards the long values that were sent ahead.
            requests.write(0, command == QUERY ? PING : RESET, id);
        }
    }
}
