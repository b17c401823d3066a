package io.tidemark.beside;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import io.tidemark.broker.protocol.message.ListGroupsRequest;
import io.tidemark.broker.protocol.message.ListGroupsResponse;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.protocol.message.SaslHandshakeRequest;
import io.tidemark.broker.protocol.message.SaslHandshakeResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;

/**
 * Sends requests of logins in every order, valid and invalid, and records the answers. Each step has a connection of
 * its own.
 */
final class SaslFramesScript {
    private static final String ALICE = "\0alice\0alice-secret";
    private static final String BOB = "\0bob\0bob-secret";
    private static final String VERSIONS = "versions";
    private static final String GROUPS = "groups";
    private static final String MECHANISM = "mechanism ";
    private static final String HEADER = base64("{\"alg\":\"none\"}");

    /** Words that start with "mechanism" begin a login, and others are the token for it. */
    private static final List<List<String>> STEPS = List.of(
            List.of(GROUPS),
            List.of(VERSIONS, GROUPS),
            List.of(VERSIONS, VERSIONS),
            List.of(ALICE),
            List.of(VERSIONS, ALICE),
            List.of(MECHANISM + "PLAIN", GROUPS),
            List.of(MECHANISM + "PLAIN", VERSIONS),
            List.of(MECHANISM + "PLAIN", MECHANISM + "PLAIN"),
            List.of(MECHANISM + "GSSAPI", MECHANISM + "PLAIN"),
            List.of(MECHANISM, GROUPS),
            List.of(VERSIONS, MECHANISM + "PLAIN", ALICE, GROUPS),
            List.of(MECHANISM + "PLAIN", ALICE, VERSIONS, ALICE, GROUPS),
            List.of(MECHANISM + "PLAIN", "\0alice\0wrong", GROUPS),
            List.of(MECHANISM + "PLAIN", "alice\0alice\0alice-secret"),
            List.of(MECHANISM + "PLAIN", "bob\0alice\0alice-secret"),
            List.of(MECHANISM + "PLAIN", "alice\0alice-secret"),
            List.of(MECHANISM + "PLAIN", "\0\0alice-secret"),
            List.of(MECHANISM + "PLAIN", "\0alice\0"),
            List.of(MECHANISM + "PLAIN", ""),
            List.of(MECHANISM + "PLAIN", ALICE + "\0more"),
            List.of(MECHANISM + "SCRAM-SHA-256", "n,,n=unknown,r=nonce"),
            List.of(MECHANISM + "SCRAM-SHA-256", "n,,n=carol"),
            List.of(MECHANISM + "SCRAM-SHA-256", "y,,n=carol,r=nonce"),
            List.of(MECHANISM + "SCRAM-SHA-256", ""),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"sub\":\"erin\",\"exp\":9999999999}")),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"sub\":\"erin\",\"exp\":253402300799}")),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"sub\":\"erin\",\"exp\":1}"), "\u0001"),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"sub\":\"erin\"}"), "\u0001"),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"exp\":9999999999}"), "\u0001"),
            List.of(MECHANISM + "OAUTHBEARER", bearer("no json"), "\u0001"),
            List.of(MECHANISM + "OAUTHBEARER", bearer("{\"sub\":\"~~~???>>>\",\"exp\":9999999999}")),
            List.of(
                    MECHANISM + "OAUTHBEARER",
                    "n,a=bob,\u0001auth=" + unsigned("{\"sub\":\"erin\",\"exp\":9999999999}")),
            List.of(MECHANISM + "PLAIN", ALICE, MECHANISM + "PLAIN", BOB, GROUPS),
            List.of(MECHANISM + "PLAIN", ALICE, MECHANISM + "PLAIN", ALICE, GROUPS),
            List.of(MECHANISM + "PLAIN", ALICE, MECHANISM + "PLAIN", GROUPS),
            List.of(MECHANISM + "PLAIN", ALICE, MECHANISM + "SCRAM-SHA-256", "n,,n=carol,r=nonce"));

    private SaslFramesScript() {}

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String bearer(String claims) {
        return "n,,\u0001auth=" + unsigned(claims);
    }

    private static String unsigned(String claims) {
        return "Bearer " + HEADER + "." + base64(claims) + ".\u0001\u0001";
    }

    static Answers run(SecuredServer server) throws Exception {
        Answers answers = new Answers();
        for (List<String> step : STEPS) {
            answers.add(step.toString(), () -> answersTo(server, step));
        }
        return answers;
    }

    private static List<String> answersTo(SecuredServer server, List<String> requests) throws Exception {
        List<String> answers = new ArrayList<>();
        try (RawConnection connection = new RawConnection(server.address(SecuredServer.SASL))) {
            for (String request : requests) {
                answers.add(answerTo(connection, request));
            }
        } catch (IOException e) {
            answers.add("disconnected");
        }
        return answers;
    }

    private static String answerTo(RawConnection connection, String request) throws IOException {
        if (request.equals(VERSIONS)) {
            ApiVersionsRequest versions =
                    new ApiVersionsRequest().setClientSoftwareName("raw").setClientSoftwareVersion("1");
            return error(((ApiVersionsResponse) connection.ask(ApiKey.API_VERSIONS, 3, versions)).errorCode());
        }
        if (request.equals(GROUPS)) {
            return error(
                    ((ListGroupsResponse) connection.ask(ApiKey.LIST_GROUPS, 2, new ListGroupsRequest())).errorCode());
        }
        if (request.startsWith(MECHANISM)) {
            SaslHandshakeRequest handshake =
                    new SaslHandshakeRequest().setMechanism(request.substring(MECHANISM.length()));
            SaslHandshakeResponse response =
                    (SaslHandshakeResponse) connection.ask(ApiKey.SASL_HANDSHAKE, 1, handshake);
            return error(response.errorCode()) + " " + new TreeSet<>(response.mechanisms());
        }
        SaslAuthenticateResponse response = (SaslAuthenticateResponse) connection.ask(
                ApiKey.SASL_AUTHENTICATE,
                2,
                new SaslAuthenticateRequest().setAuthBytes(request.getBytes(StandardCharsets.UTF_8)));
        return error(response.errorCode()) + " for " + response.sessionLifetimeMs() + " ms "
                + new String(response.authBytes(), StandardCharsets.UTF_8);
    }

    private static String error(short code) {
        return ErrorCode.forCode(code).name();
    }
}
