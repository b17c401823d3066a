package io.tidemark.beside;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.RenewDelegationTokenOptions;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;

/** Creates, describes, uses, renews and expires delegation tokens, with and without the right to do so. */
final class TokenScript {
    private static final long MINUTE_MS = Duration.ofMinutes(1).toMillis();

    private final SecuredServer server;
    private final Admin alice;
    private final Admin bob;
    private final Answers answers = new Answers();

    private TokenScript(SecuredServer server, Admin alice, Admin bob) {
        this.server = server;
        this.alice = alice;
        this.bob = bob;
    }

    static Answers run(SecuredServer server) throws Exception {
        try (Admin alice = Admin.create(server.plain(SecuredServer.SASL, "alice", "alice-secret"));
                Admin bob = Admin.create(server.plain(SecuredServer.SASL, "bob", "bob-secret"))) {
            TokenScript script = new TokenScript(server, alice, bob);
            script.create();
            script.change();
            script.logIn();
            return script.answers;
        }
    }

    private static CreateDelegationTokenOptions options() {
        return new CreateDelegationTokenOptions();
    }

    private void create() throws Exception {
        KafkaPrincipal carol = new KafkaPrincipal("User", "carol");
        add("default", options());
        add("for an hour", options().maxLifetimeMs(60 * MINUTE_MS));
        add("for ever", options().maxLifetimeMs(Long.MAX_VALUE));
        add("for no time", options().maxLifetimeMs(0));
        add("with renewers", options().renewers(List.of(carol, new KafkaPrincipal("User", "bob"))));
        add("with a group as renewer", options().renewers(List.of(new KafkaPrincipal("Group", "shop"))));
        add("for another user", options().owner(carol));
        try (Admin anonymous = server.admin();
                Admin overTls = Admin.create(server.client(SecuredServer.TLS))) {
            answers.add("create without a login", () -> describe(token(anonymous, options())));
            answers.add("create over TLS without a login", () -> describe(token(overTls, options())));
        }
    }

    private void add(String step, CreateDelegationTokenOptions options) throws Exception {
        answers.add("create " + step, () -> describe(token(alice, options)));
    }

    /** Creates a token and waits until the broker knows it. */
    private DelegationToken token(Admin admin, CreateDelegationTokenOptions options) throws Exception {
        DelegationToken token =
                admin.createDelegationToken(options).delegationToken().get(20, SECONDS);
        await("the token")
                .atMost(20, SECONDS)
                .until(() -> known(alice).contains(token.tokenInfo().tokenId()));
        return token;
    }

    /** Returns the ids of the tokens that a user may see. */
    private static List<String> known(Admin admin) throws Exception {
        return admin.describeDelegationToken().delegationTokens().get(20, SECONDS).stream()
                .map(token -> token.tokenInfo().tokenId())
                .toList();
    }

    private static String describe(DelegationToken token) {
        TokenInformation info = token.tokenInfo();
        return info.ownerAsString() + " by " + info.tokenRequesterAsString() + ", renewers " + info.renewersAsString()
                + ", minutes " + minutes(info.expiryTimestamp() - info.issueTimestamp()) + " of "
                + minutes(info.maxTimestamp() - info.issueTimestamp()) + ", bytes " + token.hmac().length;
    }

    private static long minutes(long ms) {
        return Math.round((double) ms / MINUTE_MS);
    }

    private void change() throws Exception {
        DelegationToken own = token(alice, options());
        DelegationToken shared = token(alice, options().renewers(List.of(new KafkaPrincipal("User", "bob"))));
        DelegationToken renewed = token(alice, options());
        byte[] unknown = new byte[own.hmac().length];

        answers.add("renew own", () -> renew(alice, own.hmac(), -1));
        answers.add("renew for an hour", () -> renew(alice, own.hmac(), 60 * MINUTE_MS));
        answers.add("renew for ever", () -> renew(alice, own.hmac(), Long.MAX_VALUE));
        answers.add("renew as renewer", () -> renew(bob, shared.hmac(), -1));
        answers.add("renew of another user", () -> renew(bob, own.hmac(), -1));
        answers.add("renew unknown", () -> renew(alice, unknown, -1));
        answers.add("expire later", () -> expire(alice, renewed.hmac(), 30 * MINUTE_MS));
        answers.add("expire of another user", () -> expire(bob, own.hmac(), -1));
        answers.add("expire unknown", () -> expire(alice, unknown, -1));
        answers.add("described to the owner", () -> count(alice, new DescribeDelegationTokenOptions()));
        answers.add("described to a renewer", () -> count(bob, new DescribeDelegationTokenOptions()));
        answers.add(
                "described by owner",
                () -> count(
                        bob,
                        new DescribeDelegationTokenOptions().owners(List.of(new KafkaPrincipal("User", "alice")))));
        answers.add("expire now", () -> {
            alice.expireDelegationToken(own.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1))
                    .expiryTimestamp()
                    .get(20, SECONDS);
            await("the token is removed")
                    .atMost(20, SECONDS)
                    .until(() -> !known(alice).contains(own.tokenInfo().tokenId()));
            return "done";
        });
        answers.add("renew expired", () -> renew(alice, own.hmac(), -1));
    }

    /** Returns for how many minutes from now the token is valid. */
    private static long renew(Admin admin, byte[] hmac, long periodMs) throws Exception {
        return minutes(admin.renewDelegationToken(hmac, new RenewDelegationTokenOptions().renewTimePeriodMs(periodMs))
                        .expiryTimestamp()
                        .get(20, SECONDS)
                - System.currentTimeMillis());
    }

    private static long expire(Admin admin, byte[] hmac, long periodMs) throws Exception {
        return minutes(
                admin.expireDelegationToken(hmac, new ExpireDelegationTokenOptions().expiryTimePeriodMs(periodMs))
                                .expiryTimestamp()
                                .get(20, SECONDS)
                        - System.currentTimeMillis());
    }

    private static int count(Admin admin, DescribeDelegationTokenOptions options) throws Exception {
        return admin.describeDelegationToken(options)
                .delegationTokens()
                .get(20, SECONDS)
                .size();
    }

    private void logIn() throws Exception {
        DelegationToken token = token(alice, options());
        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            try (Admin admin = Admin.create(login(mechanism, token, token.hmacAsBase64String()))) {
                answers.add(
                        "connect by " + mechanism,
                        () -> admin.describeCluster().nodes().get(20, SECONDS).size());
                answers.add("create by a token, " + mechanism, () -> describe(token(admin, options())));
                answers.add(
                        "described by a token, " + mechanism, () -> count(admin, new DescribeDelegationTokenOptions()));
            }
            try (Admin admin = Admin.create(login(mechanism, token, "wrong"))) {
                answers.add(
                        "connect with a wrong HMAC by " + mechanism,
                        () -> admin.describeCluster().nodes().get(20, SECONDS).size());
            }
        }
    }

    private Map<String, Object> login(String mechanism, DelegationToken token, String password) {
        return server.client(
                SecuredServer.SASL,
                mechanism,
                "scram.ScramLoginModule required username=\""
                        + token.tokenInfo().tokenId() + "\" password=\"" + password + "\" tokenauth=true");
    }
}
