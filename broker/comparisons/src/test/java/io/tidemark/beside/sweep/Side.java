package io.tidemark.beside.sweep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tidemark.beside.AdminRequest;
import io.tidemark.beside.AdminScript;
import io.tidemark.beside.ComparableAnswers;
import io.tidemark.beside.MessageJson;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.regex.Pattern;

/** One of the two brokers during one round. It hides what other rounds have left. */
final class Side {
    private static final Pattern OF_A_ROUND = Pattern.compile("-r\\d+r|(?:\\\\t| ){20}");
    private static final Pattern UNKNOWN_TOPIC = Pattern.compile("<id of [^>]*>");

    private final AdminScript server;
    private final BackgroundWork background;
    private final ComparableAnswers answers;
    private final String suffix;
    private final String blank;
    private final int port;

    /** @param messages the texts of its errors, which are not compared but help to understand a difference */
    record Answer(JsonNode fields, List<String> messages) {}

    /** @param port a port that the test has reserved; requests contain it as {@code <port>} */
    Side(AdminScript server, int round, int port) {
        this.server = server;
        this.port = port;
        background = new BackgroundWork(server);
        answers = server.answers();
        suffix = suffix(round);
        blank = Integer.toBinaryString((1 << 19) + round).replace("0", " ").replace("1", "\\t");
    }

    static String suffix(int round) {
        return "-r" + round + "r";
    }

    Answer ask(Request request) throws IOException {
        String fields = AdminRequest.expand(UNKNOWN_TOPIC
                        .matcher(answers.withIds(request.fields().toString()))
                        .replaceAll(Variation.UNKNOWN_ID))
                .replace("~", suffix)
                .replace("<blank>", blank)
                .replace("<port>", String.valueOf(port));
        JsonNode answer = send(request, fields);
        if (request.api() == ApiKey.JOIN_GROUP
                && answer.path("errorCode").asInt() == ErrorCode.MEMBER_ID_REQUIRED.code()) {
            // Until the member joins again, all rebalances of the group would wait for it.
            answer = send(request, fields.replace("\"memberId\":\"\"", "\"memberId\":" + answer.get("memberId")));
            if (answer instanceof ObjectNode second) {
                second.put("joinedTwice", true);
            }
        }
        background.awaitEnd(request, fields, answer);
        JsonNode own = withoutOtherRounds(answer);
        List<String> messages = own.findValuesAsText("errorMessage").stream()
                .filter(text -> !text.equals("null") && !text.isEmpty())
                .distinct()
                .toList();
        boolean isMetadataFetch =
                request.api() == ApiKey.FETCH && request.sender().equals("controller");
        return new Answer(answers.simplify(isMetadataFetch ? ApiKey.FETCH_SNAPSHOT : request.api(), own), messages);
    }

    private JsonNode send(Request request, String fields) throws IOException {
        try {
            return MessageJson.tree(
                    server.send(request.sender().replace("broker", ""), request.api(), request.version(), fields));
        } catch (JsonProcessingException | ConnectException e) {
            throw e;
        } catch (SocketTimeoutException e) {
            return TextNode.valueOf("silent");
        } catch (IOException e) {
            return TextNode.valueOf("disconnected");
        }
    }

    private JsonNode withoutOtherRounds(JsonNode answer) {
        String text =
                answer.toString().replace(suffix, "~").replace(blank, "<blank>").replace("x".repeat(300), "<x x 300>");
        JsonNode own = MessageJson.tree(text);
        if (OF_A_ROUND.matcher(text).find()) {
            for (JsonNode field : own) {
                if (field instanceof ArrayNode list) {
                    list.removeIf(entry -> OF_A_ROUND.matcher(entry.toString()).find());
                }
            }
        }
        return own;
    }
}
