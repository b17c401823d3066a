package io.tidemark.beside;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/** Tests a login by each mechanism, with and without TLS, and records the principal that the broker gives the client. */
final class LoginScript {
    private static final int ITERATIONS = 4_096;

    private final SecuredServer server;
    private final Answers answers = new Answers();

    private LoginScript(SecuredServer server) {
        this.server = server;
    }

    static Answers run(SecuredServer server) throws Exception {
        LoginScript script = new LoginScript(server);
        script.addUsers();
        script.useTls();
        for (String listener : List.of(SecuredServer.SASL, SecuredServer.SASL_TLS)) {
            script.usePasswords(listener);
            script.useTokens(listener);
        }
        return script.answers;
    }

    private void addUsers() throws Exception {
        try (Admin admin = server.admin()) {
            admin.alterUserScramCredentials(List.of(
                            new UserScramCredentialUpsertion(
                                    "carol", info(ScramMechanism.SCRAM_SHA_256), "carol-secret"),
                            new UserScramCredentialUpsertion(
                                    "dave", info(ScramMechanism.SCRAM_SHA_512), "dave-secret")))
                    .all()
                    .get(20, SECONDS);
            await("the broker has the users")
                    .atMost(20, SECONDS)
                    .until(() -> admin.describeUserScramCredentials()
                            .all()
                            .get(20, SECONDS)
                            .keySet()
                            .containsAll(List.of("carol", "dave")));
        }
    }

    private static ScramCredentialInfo info(ScramMechanism mechanism) {
        return new ScramCredentialInfo(mechanism, ITERATIONS);
    }

    private void useTls() throws Exception {
        add("TLS", server.client(SecuredServer.TLS));
        add("mutual TLS", server.clientWithCertificate());
        add("mutual TLS without a certificate", server.client(SecuredServer.MUTUAL));
    }

    private void usePasswords(String listener) throws Exception {
        add(listener + ", PLAIN", server.plain(listener, "alice", "alice-secret"));
        add(listener + ", PLAIN, wrong password", server.plain(listener, "alice", "bob-secret"));
        add(listener + ", PLAIN, unknown user", server.plain(listener, "carol", "carol-secret"));
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            for (String user : List.of("carol", "dave", "alice")) {
                add(
                        listener + ", " + mechanism + " by " + user,
                        server.scram(listener, mechanism, user, user + "-secret"));
            }
            add(
                    listener + ", " + mechanism + ", wrong password",
                    server.scram(listener, mechanism, "carol", "dave-secret"));
        }
    }

    private void useTokens(String listener) throws Exception {
        add(listener + ", OAUTHBEARER", server.token(listener, "unsecuredLoginStringClaim_sub=\"erin\""));
        add(
                listener + ", OAUTHBEARER, name in another claim",
                server.token(
                        listener, "unsecuredLoginPrincipalClaimName=\"user\" unsecuredLoginStringClaim_user=\"erin\""));
    }

    /** Records the owner of a new delegation token, who is the user of the connection. */
    private void add(String step, Map<String, Object> settings) throws Exception {
        answers.add(step, () -> {
            try (Admin admin = Admin.create(settings)) {
                return admin.createDelegationToken()
                        .delegationToken()
                        .get(20, SECONDS)
                        .tokenInfo()
                        .ownerAsString();
            }
        });
    }
}
