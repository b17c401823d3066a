package io.tidemark.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.CreateDelegationTokenRequest;
import io.tidemark.broker.protocol.message.CreateDelegationTokenResponse;
import io.tidemark.broker.protocol.message.ExpireDelegationTokenRequest;
import io.tidemark.broker.protocol.message.ExpireDelegationTokenResponse;
import io.tidemark.broker.protocol.message.RenewDelegationTokenRequest;
import io.tidemark.broker.protocol.message.RenewDelegationTokenResponse;
import io.tidemark.broker.protocol.metadata.DelegationTokenRecord;
import io.tidemark.broker.security.token.TokenSecret;
import io.tidemark.broker.types.KafkaPrincipal;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.RemoveDelegationTokenRecord;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.security.token.delegation.TokenInformation;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCache;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.DelegationTokenControlManager;
import org.apache.kafka.metadata.DelegationTokenData;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends the same random requests for delegation tokens to this controller and to Kafka's, and compares the outcomes. */
class DelegationTokensDifferentialTest {
    private static final long MAX_LIFETIME_MS = 5_000;
    private static final long RENEWAL_MS = 1_500;
    private static final String[] USERS = {"alice", "bob", "carol"};

    private final SplittableRandom random = new SplittableRandom(5);
    private final ControllerFixture ours = new ControllerFixture(Map.of(
            "delegation.token.secret.key", "key",
            "delegation.token.max.lifetime.ms", Long.toString(MAX_LIFETIME_MS),
            "delegation.token.expiry.time.ms", Long.toString(RENEWAL_MS)));
    private final DelegationTokenCache kafkasTokens = new DelegationTokenCache(List.of());
    private DelegationTokenControlManager kafkas;
    private long nowMs = 1_000_000;

    /** The names and passwords of the tokens, which the two controllers choose at random. */
    private final List<Pair> tokens = new ArrayList<>();

    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    private record Pair(byte[] ours, byte[] kafkas) {}

    /** What Kafka's controller has decided. The class that it returns is not public. */
    private record Outcome<R>(List<ApiMessageAndVersion> records, R response) {
        @SuppressWarnings("unchecked")
        static <R> Outcome<R> of(Object result) throws ReflectiveOperationException {
            return new Outcome<>((List<ApiMessageAndVersion>) call(result, "records"), (R) call(result, "response"));
        }

        private static Object call(Object result, String name) throws ReflectiveOperationException {
            Method method = result.getClass().getMethod(name);
            method.setAccessible(true);
            return method.invoke(result);
        }
    }

    @BeforeEach
    void createKafkasController() throws Exception {
        Constructor<DelegationTokenControlManager> constructor =
                DelegationTokenControlManager.class.getDeclaredConstructor(
                        LogContext.class, DelegationTokenCache.class, String.class, long.class, long.class);
        constructor.setAccessible(true);
        kafkas = constructor.newInstance(new LogContext(), kafkasTokens, "key", MAX_LIFETIME_MS, RENEWAL_MS);
        Field time = DelegationTokenControlManager.class.getDeclaredField("time");
        time.setAccessible(true);
        time.set(
                kafkas,
                Proxy.newProxyInstance(
                        Time.class.getClassLoader(), new Class<?>[] {Time.class}, (proxy, method, arguments) -> nowMs));
    }

    @Test
    void decidesAsKafkaDoes() throws Exception {
        Map<String, Integer> errors = new LinkedHashMap<>();
        for (int step = 0; step < 3_000; step++) {
            nowMs += random.nextInt(300);
            String outcome = switch (random.nextInt(5)) {
                case 0 -> create();
                case 1, 2 -> renew();
                case 3 -> expire();
                default -> removeExpired();
            };
            errors.merge(outcome, 1, Integer::sum);
        }
        // Nothing, INVALID_PRINCIPAL_TYPE, and unknown, expired and foreign tokens.
        assertThat(errors).containsKeys("0", "67", "62", "66", "63");
    }

    private String user() {
        return USERS[random.nextInt(USERS.length)];
    }

    private long period() {
        long[] periods = {-1, 0, 1, 700, 2_000, 9_000, Long.MAX_VALUE};
        return periods[random.nextInt(periods.length)];
    }

    private static ControllerRequestContext context(String user) {
        return new ControllerRequestContext(
                new RequestHeaderData(),
                new org.apache.kafka.common.security.auth.KafkaPrincipal("User", user),
                OptionalLong.empty());
    }

    private String create() throws Exception {
        String requester = user();
        String owner = random.nextInt(3) == 0 ? user() : null;
        String renewerType = random.nextInt(10) == 0 ? "Group" : "User";
        String renewer = user();
        long lifetimeMs = period();
        CreateDelegationTokenRequest request = new CreateDelegationTokenRequest()
                .setOwnerPrincipalType(owner == null ? null : "User")
                .setOwnerPrincipalName(owner)
                .setMaxLifetimeMs(lifetimeMs);
        request.renewers()
                .add(new CreateDelegationTokenRequest.CreatableRenewers()
                        .setPrincipalType(renewerType)
                        .setPrincipalName(renewer));
        CreateDelegationTokenRequestData theirs = new CreateDelegationTokenRequestData()
                .setOwnerPrincipalType(owner == null ? null : "User")
                .setOwnerPrincipalName(owner)
                .setMaxLifetimeMs(lifetimeMs);
        theirs.renewers()
                .add(new CreateDelegationTokenRequestData.CreatableRenewers()
                        .setPrincipalType(renewerType)
                        .setPrincipalName(renewer));

        CommandResult<ApiMessage, CreateDelegationTokenResponse> result =
                ours.controller.createToken(request, new KafkaPrincipal("User", requester), nowMs);
        Outcome<CreateDelegationTokenResponseData> expected = Outcome.of(
                kafkas.createDelegationToken(context(requester), theirs, MetadataVersion.latestProduction()));

        CreateDelegationTokenResponse actual = ours.commit(result);
        CreateDelegationTokenResponseData response = expected.response();
        if (response.errorCode() == 0) {
            numbers.put(actual.tokenId(), tokens.size());
            numbers.put(response.tokenId(), tokens.size());
            tokens.add(new Pair(actual.hmac(), response.hmac()));
        }
        assertThat(List.of(
                        actual.errorCode(),
                        actual.principalName(),
                        actual.tokenRequesterPrincipalName(),
                        actual.issueTimestampMs(),
                        actual.expiryTimestampMs(),
                        actual.maxTimestampMs()))
                .isEqualTo(List.of(
                        response.errorCode(),
                        response.principalName(),
                        response.tokenRequesterPrincipalName(),
                        response.issueTimestampMs(),
                        response.expiryTimestampMs(),
                        response.maxTimestampMs()));
        commit(result.records(), expected.records());
        return Short.toString(actual.errorCode());
    }

    /** Returns the passwords of a token, or wrong ones. */
    private Pair token() {
        return tokens.isEmpty() || random.nextInt(10) == 0
                ? new Pair(new byte[] {1}, new byte[] {1})
                : tokens.get(random.nextInt(Math.max(0, tokens.size() - 20), tokens.size()));
    }

    private String renew() throws Exception {
        String requester = user();
        Pair token = token();
        long periodMs = period();
        CommandResult<ApiMessage, RenewDelegationTokenResponse> result = ours.controller.renewToken(
                new RenewDelegationTokenRequest().setHmac(token.ours()).setRenewPeriodMs(periodMs),
                new KafkaPrincipal("User", requester),
                nowMs);
        Outcome<RenewDelegationTokenResponseData> expected = Outcome.of(kafkas.renewDelegationToken(
                context(requester),
                new RenewDelegationTokenRequestData().setHmac(token.kafkas()).setRenewPeriodMs(periodMs),
                MetadataVersion.latestProduction()));

        RenewDelegationTokenResponse actual = ours.commit(result);
        assertThat(List.of(actual.errorCode(), actual.expiryTimestampMs()))
                .isEqualTo(List.of(
                        expected.response().errorCode(), expected.response().expiryTimestampMs()));
        commit(result.records(), expected.records());
        return Short.toString(actual.errorCode());
    }

    private String expire() throws Exception {
        String requester = user();
        Pair token = token();
        long periodMs = period();
        CommandResult<ApiMessage, ExpireDelegationTokenResponse> result = ours.controller.expireToken(
                new ExpireDelegationTokenRequest().setHmac(token.ours()).setExpiryTimePeriodMs(periodMs),
                new KafkaPrincipal("User", requester),
                nowMs);
        Outcome<ExpireDelegationTokenResponseData> expected = Outcome.of(kafkas.expireDelegationToken(
                context(requester),
                new ExpireDelegationTokenRequestData().setHmac(token.kafkas()).setExpiryTimePeriodMs(periodMs),
                MetadataVersion.latestProduction()));

        ExpireDelegationTokenResponse actual = ours.commit(result);
        assertThat(List.of(actual.errorCode(), actual.expiryTimestampMs()))
                .isEqualTo(List.of(
                        expected.response().errorCode(), expected.response().expiryTimestampMs()));
        commit(result.records(), expected.records());
        return Short.toString(actual.errorCode());
    }

    private String removeExpired() throws Exception {
        List<ApiMessage> records = ours.controller.removeExpiredTokens(nowMs);
        ours.append(records);
        commit(records, Outcome.of(kafkas.sweepExpiredDelegationTokens()).records());
        return "removed " + !records.isEmpty();
    }

    /** Compares the records, and replays Kafka's. */
    private void commit(List<ApiMessage> actual, List<ApiMessageAndVersion> expected) throws Exception {
        List<String> actualTexts = new ArrayList<>();
        for (ApiMessage record : actual) {
            actualTexts.add(
                    record instanceof DelegationTokenRecord token
                            ? numbers.get(token.tokenId()) + " " + token.owner() + " " + token.requester() + " "
                                    + token.renewers() + " " + token.issueTimestamp() + " " + token.maxTimestamp() + " "
                                    + token.expirationTimestamp()
                            : "removed "
                                    + numbers.get(
                                            ((io.tidemark.broker.protocol.metadata.RemoveDelegationTokenRecord) record)
                                                    .tokenId()));
        }
        List<String> expectedTexts = new ArrayList<>();
        for (ApiMessageAndVersion record : expected) {
            if (record.message() instanceof org.apache.kafka.common.metadata.DelegationTokenRecord token) {
                TokenInformation information =
                        DelegationTokenData.fromRecord(token).tokenInformation();
                int number = numbers.get(token.tokenId());
                kafkasTokens.updateCache(
                        new DelegationToken(information, tokens.get(number).kafkas()), Map.of());
                expectedTexts.add(number + " " + token.owner() + " " + token.requester() + " " + token.renewers() + " "
                        + token.issueTimestamp() + " " + token.maxTimestamp() + " " + token.expirationTimestamp());
            } else if (record.message() instanceof RemoveDelegationTokenRecord removal) {
                kafkasTokens.removeCache(removal.tokenId());
                expectedTexts.add("removed " + numbers.get(removal.tokenId()));
            }
        }
        assertThat(actualTexts).containsExactlyInAnyOrderElementsOf(expectedTexts);
        assertThat(kafkasTokens.tokens()).hasSameSizeAs(ours.image().carried().delegationTokens());
    }

    @Test
    void thePasswordOfATokenIsKafkas() throws Exception {
        create();
        while (tokens.isEmpty()) {
            create();
        }
        String password = Base64.getEncoder().encodeToString(tokens.get(0).kafkas());
        TokenInformation token = kafkasTokens.tokenForHmac(password);

        assertThat(TokenSecret.of(BrokerConfigs.DEFINITION.parse(
                                new TreeMap<>(Map.of("delegation.token.secret.key", "key"))))
                        .hmac(token.tokenId()))
                .isEqualTo(tokens.get(0).kafkas());
    }
}
