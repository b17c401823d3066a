package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.tidemark.chaos.internal.proxy.redis.RedisCommand;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * RESP2 and RESP3. A failed command is replaced by an unknown one, for which the server also refuses the EXEC of an open
 * transaction. A failed EXEC is replaced by DISCARD.
 */
final class RedisProtocol implements Protocol {
    private static final Pattern BEGINNING = Pattern.compile("\\*\\d+\r\n\\$");
    private static final Pattern WORD = Pattern.compile("[A-Z][A-Z._-]*");
    private static final int LONGEST_WORD = 40;
    private static final String LOADING = "LOADING " + ServiceRequest.ERROR_TEXT + "\r\n";

    private static final Pattern HOUSEKEEPING = Pattern.compile(
            "HELLO|AUTH|PING|ECHO|SELECT|CLIENT|INFO|COMMAND|CONFIG|CLUSTER|SENTINEL|ROLE|READONLY|READWRITE|ASKING"
                    + "|QUIT|RESET|MULTI|UNWATCH");

    /** After these, a command no longer has exactly one answer. */
    private static final Pattern STREAMING = Pattern.compile("[PS]?(UN)?SUBSCRIBE|MONITOR|P?SYNC");

    private static final Pattern READING = Pattern.compile(
            "H?M?GET|GET(RANGE|BIT)|H?(EXISTS|STRLEN|KEYS)|TYPE|P?TTL|[HSZ]?SCAN|DBSIZE|TIME|WATCH|BITCOUNT"
                    + "|HGETALL|HVALS|[HLX]LEN|L(RANGE|INDEX|POS)|[SZ](CARD|DIFF|INTER|UNION)|SM?ISMEMBER|SMEMBERS"
                    + "|ZM?SCORE|ZCOUNT|Z(REV)?(RANK|RANGE(BYSCORE|BYLEX)?)|X(REV)?RANGE|XREAD|XPENDING"
                    + "|(EVAL|EVALSHA|FCALL|SORT)_RO");

    private final Conversation conversation;
    private final Wire requests;
    private final Wire answers;
    private final RedisLogins logins = new RedisLogins();

    RedisProtocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = conversation.requests;
        this.answers = conversation.answers;
        conversation.redisLogins = logins;
    }

    static boolean begins(ByteBuffer first) {
        return BEGINNING.matcher(ISO_8859_1.decode(first)).lookingAt();
    }

    @Override
    public void forwardRequest() throws IOException {
        long words = requests.peekByte(0) == '*' ? length(requests.peekLine(0)) : 0;
        String command = words > 0 ? word(0) : "";
        if (!WORD.matcher(command).matches()
                || STREAMING.matcher(command).matches()
                || (command.equals("CLIENT") && words > 1 && word(1).equals("REPLY"))) {
            conversation.continueUnread();
            return;
        }
        boolean isExec = command.equals("EXEC");
        Call call = conversation.announce(describe(command, words));
        Runnable onRefusal = RedisLogins.COMMANDS.contains(command) && words <= RedisLogins.MOST_WORDS
                ? logins.onCommand(command, arguments(words))
                : () -> {};
        conversation.expect(() -> forwardAnswer(call, isExec, onRefusal));
        consumeValue(requests, call.isFailed());
        if (call.isFailed()) {
            requests.write(isExec ? "*1\r\n$7\r\nDISCARD\r\n" : "*1\r\n$14\r\nTIDEMARK_FAILS\r\n");
        }
    }

    private ServiceRequest describe(String command, long words) throws IOException {
        if (command.equals("EXEC") || command.equals("DISCARD")) {
            boolean isExec = command.equals("EXEC");
            return new ServiceRequest(isExec ? "COMMIT" : "ROLLBACK", true, isExec, Language.REDIS, null);
        }
        if (HOUSEKEEPING.matcher(command).matches()) {
            return ServiceRequest.HOUSEKEEPING;
        }
        boolean isChange = !READING.matcher(command).matches();
        List<String> arguments = arguments(words);
        conversation.arguments = arguments.size() == words - 1
                ? arguments
                : Stream.concat(arguments.stream(), Stream.of("")).toList();
        return new ServiceRequest(
                words > 1 ? command + " ?" : command,
                isChange,
                // A server that is loading accepts WATCH, so clients need not look at its answer.
                !command.equals("WATCH"),
                Language.REDIS,
                RedisCommand.of(command, arguments, arguments.size() == words - 1, isChange));
    }

    /** Returns a word of the next command; empty if it is too long for a keyword. */
    private String word(int number) throws IOException {
        int position = 0;
        for (int line = 0; line <= 2 * number; line++) {
            position += requests.peekLine(position).length();
        }
        String header = requests.peekLine(position);
        return length(header) < 0 || length(header) > LONGEST_WORD
                ? ""
                : requests.peekLine(position + header.length()).strip().toUpperCase(Locale.ROOT);
    }

    /** Returns the words of the next command but the first, as far as they can be looked at, with one character for each byte. */
    private List<String> arguments(long words) throws IOException {
        List<String> all = new ArrayList<>();
        int position = requests.peekLine(0).length();
        while (all.size() < words) {
            String header = requests.peekLine(position);
            long length = length(header);
            if (length < 0 || position + length > Wire.MOST_BYTES - 2 * LONGEST_WORD) {
                break;
            }
            position += header.length();
            all.add(ISO_8859_1
                    .decode(requests.peek(position + length).slice(position, (int) length))
                    .toString());
            position += (int) length + 2;
        }
        return all.subList(Math.min(1, all.size()), all.size());
    }

    private void forwardAnswer(Call call, boolean isExec, Runnable onRefusal) throws IOException {
        while (answers.peekByte(0) == '>' || answers.peekByte(0) == '|') { // a push, attributes
            consumeValue(answers, false);
        }
        if (answers.peekByte(0) == '-' || answers.peekByte(0) == '!') {
            onRefusal.run();
        }
        call.onAnswer();
        consumeValue(answers, call.isFailed());
        if (call.isFailed()) {
            answers.write((isExec ? "-EXECABORT Transaction discarded because of: " : "-") + LOADING);
        }
    }

    @Override
    public void forwardUnasked(Wire wire) throws IOException {
        consumeValue(wire, false);
    }

    private static void consumeValue(Wire wire, boolean drops) throws IOException {
        boolean isNested = false;
        for (long left = 1; left > 0; left--) {
            String line = wire.peekLine(0);
            long bytes = line.length();
            switch (line.charAt(0)) {
                case '$', '=', '!' -> bytes += length(line) < 0 ? 0 : length(line) + 2;
                case '*', '~', '>' -> left += Math.max(0, length(line));
                case '%' -> left += 2 * length(line);
                case '|' -> left += 2 * length(line) + (isNested ? 1 : 0); // Attributes count as no element.
                case '+', '-', ':', '_', ',', '#', '(' -> {}
                default -> throw new ProtocolException("Not a value of RESP");
            }
            wire.consume(bytes, drops);
            isNested = true;
        }
    }

    private static long length(String line) throws IOException {
        return Wire.number(line.substring(1), 10);
    }
}
