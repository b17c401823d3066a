package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** HTTP/1.1. The server sees nothing of a failed request, and the client gets the status 503. */
final class HttpProtocol implements Protocol {
    private static final Pattern REQUEST = Pattern.compile(
            "(?<method>[A-Z]{3,20}) (?:https?://[^/?\\s]*+)?(?<target>(?<path>[^?#\\s]*+)[^#\\s]*+)\\S*+ HTTP/1\\.(?<minor>[01])\r?\n");
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
    private static final Pattern PING = Pattern.compile("(GET|HEAD) (/actuator|/q)?/(ping|healthz?|readyz|livez)");

    /** Ids and tokens have digits, capitals or other signs, or are long. */
    private static final Pattern WORDS = Pattern.compile("v\\d|(?=.{0,24}$)[a-z_-]*+(?:[A-Z][a-z]{2,}+)*+");

    private static final int MOST_SEGMENTS = 16;

    private final Conversation conversation;
    private final Wire requests;
    private final Wire answers;

    HttpProtocol(Conversation conversation) {
        this.conversation = conversation;
        this.requests = conversation.requests;
        this.answers = conversation.answers;
    }

    static boolean begins(ByteBuffer first) {
        return REQUEST.matcher(ISO_8859_1.decode(first)).lookingAt();
    }

    @Override
    public void forwardRequest() throws IOException {
        if (Character.isWhitespace(requests.peekByte(0))) { // Some clients end a body with an empty line.
            requests.pass(1);
            return;
        }
        Matcher line = firstLine(requests, REQUEST);
        String method = line.group("method");
        HttpHead head = HttpHead.peek(requests);
        head.noteSecrets();
        Call call = conversation.announce(describe(method, line.group("path")));
        if (call.isFailed()) {
            fail(head, line.group("minor").equals("0") || head.get("connection").contains("close"));
            return;
        }
        HttpRecording recording = new HttpRecording(method, line.group("target"), head);
        conversation.expect(() -> forwardAnswer(call, method, recording));
        if (head.get("upgrade")
                .equals("h2c")) { // Any server may ignore this offer, and HTTP/2 would hide the requests.
            requests.drop(head.size());
            requests.write(head.without("upgrade"));
        } else {
            requests.pass(head.size());
        }
        head.consumeBody(requests, false, recording::add);
        recording.end();
    }

    /** Nothing keeps a server from writing at a GET, so it counts as a change. */
    private static ServiceRequest describe(String method, String path) {
        String name = Arrays.stream(path.split("/", MOST_SEGMENTS))
                .map(segment -> WORDS.matcher(segment).matches() ? segment : "?")
                .collect(Collectors.joining("/", method + " ", ""));
        return PING.matcher(name).matches()
                ? ServiceRequest.HOUSEKEEPING
                : new ServiceRequest(
                        name,
                        !method.equals("HEAD") && !method.equals("OPTIONS"),
                        true,
                        ServiceRequest.Language.HTTP,
                        null);
    }

    private void fail(HttpHead head, boolean isLast) throws IOException {
        requests.drop(head.size());
        if (head.get("expect").equals("100-continue")) {
            // After a refusal, it would be unknown whether the body follows.
            answer("HTTP/1.1 100 Continue\r\n\r\n");
        }
        head.consumeBody(requests, true);
        answer("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\n"
                + (isLast ? "Connection: close\r\n\r\n" : "\r\n"));
        if (isLast) {
            requests.end();
        }
    }

    private void answer(String text) throws IOException {
        conversation.awaitAnswers();
        answers.write(text);
        answers.flush();
    }

    private void forwardAnswer(Call call, String method, HttpRecording recording) throws IOException {
        while (status() < 200 && status() != 101) {
            answers.pass(HttpHead.peek(answers).size());
        }
        int status = status();
        HttpHead head = HttpHead.peek(answers);
        call.onHttpAnswer(() -> recording.answered(status));
        boolean isTunnel = status == 101 || (method.equals("CONNECT") && status < 300);
        if (isTunnel) {
            conversation.continueUnread();
        }
        answers.pass(head.size());
        boolean hasBody = !isTunnel && !method.equals("HEAD") && status != 204 && status != 304;
        if (hasBody && !head.consumeBody(answers, false)) {
            while (answers.awaitMore()) {
                answers.passArrived();
            }
        }
    }

    private int status() throws IOException {
        return Integer.parseInt(firstLine(answers, STATUS).group(1));
    }

    private static Matcher firstLine(Wire wire, Pattern form) throws IOException {
        Matcher line = form.matcher(Character.isUpperCase(wire.peekByte(0)) ? wire.peekLine(0) : "");
        if (!line.lookingAt()) {
            throw new ProtocolException("Not a message of HTTP/1.1");
        }
        return line;
    }
}
