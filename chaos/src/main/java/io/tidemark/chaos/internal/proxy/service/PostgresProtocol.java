package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.proxy.sql.Dialect;
import io.tidemark.chaos.internal.proxy.sql.Statements;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Version 3 of PostgreSQL's protocol. A failed statement is replaced by one that the server refuses. So the server itself
 * aborts the transaction and skips the rest of a batch, and only the text and the code of its error are replaced.
 */
final class PostgresProtocol implements Protocol {
    private static final int CANCEL_REQUEST = 80_877_102;
    private static final int GSS_REQUEST = 80_877_104;
    private static final int HEADER_BYTES = 5;
    private static final int LONGEST_LOGIN = 16_384;
    private static final int LONGEST_NAME = 63;
    private static final int MOST_CALLS = 1000;

    private static final Pattern ROWS = Pattern.compile("(?:INSERT 0|UPDATE|DELETE|MERGE) (\\d{1,18})");
    private static final String MARK = "tidemark_fails_this_request";
    private static final String SERIALIZATION_FAILURE =
            "SERROR\0VERROR\0C40001\0M" + ServiceRequest.ERROR_TEXT + "\0\0";

    private final Conversation conversation;
    private final Wire requests;
    private final Wire answers;
    private final Recent<String, ServiceRequest> prepared = new Recent<>();
    private final Recent<String, ServiceRequest> portals = new Recent<>();
    private volatile boolean hasSentLogin;
    private boolean wasExtended;
    private boolean isAfterExtendedCopy;

    /** The messages that one ReadyForQuery answers. Only then is their work committed. */
    private static final class Round {
        final Map<ServiceRequest, Call> announced = new ConcurrentHashMap<>();
        /** The statements whose results are still to come, in their order. */
        final Queue<ServiceRequest> running = new ConcurrentLinkedQueue<>();

        final List<Call> calls = new CopyOnWriteArrayList<>();
        volatile boolean isFailed;
        volatile boolean rollsBack;
    }

    PostgresProtocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = conversation.requests;
        this.answers = conversation.answers;
    }

    static boolean begins(ByteBuffer first) {
        return first.limit() >= 8
                && first.getInt(0) >= 8
                && first.getInt(0) < LONGEST_LOGIN
                && (isLogin(first) || (first.getInt(4) >= CANCEL_REQUEST && first.getInt(4) <= GSS_REQUEST));
    }

    private static boolean isLogin(ByteBuffer first) {
        return first.getInt(4) >>> 8 == 0x300;
    }

    @Override
    public void forwardRequest() throws IOException {
        int type = requests.peekByte(0);
        if (!hasSentLogin) {
            forwardOpening();
        } else if ("pdcfHX".indexOf(type) >= 0) { // Password, CopyData, CopyDone, CopyFail, Flush, Terminate
            isAfterExtendedCopy |= wasExtended && (type == 'c' || type == 'f');
            requests.pass(size(requests));
        } else if (type == 'S' && isAfterExtendedCopy) { // The server has ignored the Sync before the data.
            isAfterExtendedCopy = false;
            requests.pass(size(requests));
        } else {
            forwardRound();
        }
    }

    private void forwardOpening() throws IOException {
        if (requests.peekByte(0) != 0) {
            conversation.continueWith(new TlsProtocol(conversation));
        } else if (begins(requests.peek(8))) {
            hasSentLogin = isLogin(requests.peek(8));
            if (hasSentLogin) {
                conversation.expect(() -> forwardAnswer(new Round()));
            }
            requests.pass(requests.peek(4).getInt());
        } else {
            conversation.continueUnread();
        }
    }

    private void forwardRound() throws IOException {
        Round round = new Round();
        conversation.expect(() -> forwardAnswer(round));
        int type;
        do {
            type = requests.peekByte(0);
            long size = size(requests);
            requests.consume(size, replaces(type, body(requests), round));
        } while ("SQF".indexOf(type) < 0); // Sync, Query, FunctionCall
        wasExtended = type == 'S';
        if (round.rollsBack) {
            write(requests, 'Q', "ROLLBACK\0");
        }
    }

    /** Reads a message. Returns true if it has sent another one in its place. */
    private boolean replaces(int type, ByteBuffer body, Round round) throws IOException {
        switch (type) {
            case 'P' -> prepared.put(name(body), statement(body)); // Parse
            case 'B' -> portals.put(name(body), prepared.get(name(body), ServiceRequest.UNKNOWN)); // Bind
            case 'C' -> (body.get() == 'S' ? prepared : portals).remove(name(body)); // Close
            case 'F' -> round.calls.add(conversation.announce(ServiceRequest.UNKNOWN));
            case 'E' -> { // Execute
                if (fails(portals.get(name(body), ServiceRequest.UNKNOWN), round)) {
                    write(requests, 'E', MARK + "\0\0\0\0\0");
                    return true;
                }
            }
            case 'Q' -> {
                ServiceRequest query = statement(body);
                if (fails(query, round)) {
                    String begin = Statements.startsWithBegin(query.name()) ? "BEGIN; " : "";
                    write(requests, 'Q', begin + "SELECT " + MARK + "\0");
                    return true;
                }
            }
            default -> {}
        }
        return false;
    }

    /** Announces each distinct statement of a batch once. */
    private boolean fails(ServiceRequest request, Round round) throws IOException {
        round.running.add(request);
        if (round.isFailed || round.calls.size() == MOST_CALLS || round.announced.containsKey(request)) {
            return false;
        }
        Call call = conversation.announce(request);
        round.announced.put(request, call);
        round.calls.add(call);
        round.isFailed = call.isFailed();
        round.rollsBack = call.isFailed() && Statements.startsWithCommit(request.name());
        return call.isFailed();
    }

    private void forwardAnswer(Round round) throws IOException {
        boolean isReplaced = false;
        Map<ServiceRequest, Long> rows = new HashMap<>();
        boolean isCounted = true;
        while (answers.peekByte(0) != 'Z') { // ReadyForQuery
            int type = answers.peekByte(0);
            if ("CIsE".indexOf(type) >= 0) { // CommandComplete, EmptyQueryResponse, PortalSuspended, ErrorResponse
                ServiceRequest done = round.running.poll();
                isCounted &= done != null && type != 'E';
                if (done != null) {
                    rows.merge(
                            done, rowsOf(type), (one, other) -> one < 0 || other < 0 ? Witness.UNCOUNTED : one + other);
                }
            }
            boolean isOwnError = round.isFailed
                    && answers.peekByte(0) == 'E'
                    && ISO_8859_1.decode(body(answers)).toString().contains(MARK);
            answers.consume(size(answers), isOwnError);
            if (isOwnError) {
                write(answers, 'E', SERIALIZATION_FAILURE);
                isReplaced = true;
            }
        }
        if (round.rollsBack) {
            if (!isReplaced) {
                throw new IOException("An earlier error has skipped the commit, so the client expects no rollback");
            }
            do { // The client still needs ParameterStatus and NotificationResponse.
                answers.consume(size(answers), "SA".indexOf(answers.peekByte(0)) < 0);
            } while (answers.peekByte(0) != 'Z');
        }
        round.announced.forEach((request, call) -> call.onDone(rows.getOrDefault(request, 0L)));
        if (isCounted) {
            round.announced.forEach((request, call) -> {
                if (rows.getOrDefault(request, Witness.UNCOUNTED) == 0) {
                    call.onNoRows();
                }
            });
        }
        if (!round.isFailed) {
            for (Call call : round.calls) {
                call.onAnswer();
            }
        }
        answers.pass(size(answers));
    }

    /** Returns the row count of the message that ends a statement. */
    private long rowsOf(int type) throws IOException {
        Matcher count = ROWS.matcher(type == 'C' ? text(body(answers)) : "");
        return count.matches() ? Long.parseLong(count.group(1)) : type == 'E' ? 0 : Witness.UNCOUNTED;
    }

    @Override
    public void forwardUnasked(Wire wire) throws IOException {
        wire.pass(hasSentLogin ? size(wire) : wire.arrived().limit());
    }

    private static long size(Wire wire) throws IOException {
        int length = wire.peek(HEADER_BYTES).getInt(1);
        if (length < Integer.BYTES) {
            throw new ProtocolException("A message is shorter than its header");
        }
        return 1L + length;
    }

    private static ByteBuffer body(Wire wire) throws IOException {
        return wire.peek(size(wire)).position(HEADER_BYTES);
    }

    private static void write(Wire wire, char type, String body) throws IOException {
        wire.write(String.valueOf(type));
        wire.writeInts(Integer.BYTES + body.length());
        wire.write(body);
    }

    private ServiceRequest statement(ByteBuffer body) {
        int start = body.position();
        String sql = text(body);
        boolean isWhole = body.get(body.position() - 1) == 0;
        return conversation.describe(
                Dialect.STANDARD.withoutValues(sql, isWhole),
                body.slice(start, body.position() - start - 1),
                "",
                UTF_8);
    }

    private static String name(ByteBuffer body) {
        String name = text(body);
        return name.substring(0, Math.min(name.length(), LONGEST_NAME));
    }

    private static String text(ByteBuffer body) {
        int start = body.position();
        int length = 0;
        while (body.hasRemaining() && body.get() != 0) {
            length++;
        }
        return UTF_8.decode(body.slice(start, length)).toString();
    }
}
