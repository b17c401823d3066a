package io.tidemark.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.types.SecurityProtocol;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.oauthbearer.JwtValidator;
import org.apache.kafka.common.security.oauthbearer.JwtValidatorException;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the check of signed tokens with Kafka's, which needs jose4j. */
class SignedTokenDifferentialTest {
    private static final String ISSUER = "https://issuer";

    @TempDir
    static Path folder;

    private static TestIssuer ec;
    private static TestIssuer rsa;
    private static TestIssuer unknown;
    private static byte[] keySet;
    private static JwtValidator kafkas;

    @BeforeAll
    static void createKeys() throws Exception {
        ec = TestIssuer.create("EC", "ec");
        rsa = TestIssuer.create("RSA", "rsa");
        unknown = TestIssuer.create("EC", "unknown");
        keySet = TestIssuer.keySet(ec, rsa).getBytes(StandardCharsets.UTF_8);
        Path file = Files.write(folder.resolve("keys.json"), keySet);
        System.setProperty(
                "org.apache.kafka.sasl.oauthbearer.allowed.urls", file.toUri().toString());
        // By its name, so that this test can be compiled without jose4j.
        kafkas = Utils.newInstance(
                "org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator", JwtValidator.class);
        ConfigDef definition = new ConfigDef();
        org.apache.kafka.common.config.SaslConfigs.addClientSaslSupport(definition);
        Map<String, Object> configs = new HashMap<>(definition.parse(Map.of()));
        configs.put("sasl.oauthbearer.jwks.endpoint.url", file.toUri().toString());
        configs.put("sasl.oauthbearer.expected.issuer", ISSUER);
        configs.put("sasl.oauthbearer.expected.audience", List.of("kafka", "orders"));
        kafkas.configure(
                configs,
                "OAUTHBEARER",
                List.of(new AppConfigurationEntry(
                        "OAuthBearerLoginModule", AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.of())));
    }

    @AfterAll
    static void removeProperty() throws Exception {
        System.clearProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls");
        kafkas.close();
    }

    private static SignedTokenCheck ours() {
        Map<String, String> properties = new TreeMap<>(Map.of(
                "sasl.oauthbearer.jwks.endpoint.url", "file:/keys.json",
                "sasl.oauthbearer.expected.issuer", ISSUER,
                "sasl.oauthbearer.expected.audience", "kafka,orders"));
        ListenerSecurity listener = ListenerSecurity.of("CLIENTS", SecurityProtocol.SASL_SSL, properties);
        return SignedTokenCheck.of(listener, listener.values(), SignedTokenDifferentialTest::source);
    }

    private static KeySets.KeySource source(String url, ConfigValues values) {
        return new KeySets.KeySource() {
            @Override
            public KeySet keys() {
                return KeySet.parse(new String(keySet, StandardCharsets.UTF_8));
            }

            @Override
            public void refresh() {}
        };
    }

    private static String token(String algorithm, String keyId, String claims) throws Exception {
        long nowSeconds = System.currentTimeMillis() / 1000;
        String header = "{\"alg\":\"" + algorithm + "\"" + (keyId == null ? "" : ",\"kid\":\"" + keyId + "\"") + "}";
        StringBuilder body = new StringBuilder();
        for (String claim : claims.split(" ")) {
            String[] parts = claim.split("=", 2);
            boolean isTime = List.of("exp", "iat", "nbf").contains(parts[0]);
            body.append(body.length() == 0 ? "{" : ",")
                    .append('"')
                    .append(parts[0])
                    .append("\":")
                    .append(
                            isTime
                                    ? Long.toString(nowSeconds + Long.parseLong(parts[1]))
                                    : parts[1].replace('\'', '"').replace('+', ','));
        }
        TestIssuer issuer = "unknown".equals(keyId) ? unknown : algorithm.equals("RS256") ? rsa : ec;
        return issuer.token(header, body + "}");
    }

    @ParameterizedTest
    @CsvSource({
        "true, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60",
        "true, ES256, , iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60",
        "true, RS256, rsa, iss='https://issuer' aud=['other'+'orders'] sub='alice' iat=0 exp=60 scope='a'",
        "true, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=-60 exp=-1",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=-20",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=10 nbf=20",
        "true, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60 nbf=20",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=-60 exp=-40",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60 nbf=50",
        "false, ES256, ec, iss='https://other' aud='kafka' sub='alice' iat=0 exp=60",
        "false, ES256, ec, iss='https://issuer' aud='other' sub='alice' iat=0 exp=60",
        "false, ES256, ec, iss='https://issuer' sub='alice' iat=0 exp=60",
        "false, ES256, ec, aud='kafka' sub='alice' iat=0 exp=60",
        "false, ES256, ec, iss='https://issuer' aud='kafka' iat=0 exp=60",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='' iat=0 exp=60",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' exp=60",
        "false, ES256, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0",
        "false, ES256, unknown, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60",
        "false, ES256, rsa, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60",
        "false, none, ec, iss='https://issuer' aud='kafka' sub='alice' iat=0 exp=60"
    })
    void acceptsTheTokensThatKafkaAccepts(boolean isAccepted, String algorithm, String keyId, String claims)
            throws Exception {
        String token = token(algorithm, keyId, claims);
        OAuthBearerToken expected = null;
        String refusal = "";
        try {
            expected = kafkas.validate(token);
        } catch (JwtValidatorException e) {
            refusal = String.valueOf(e.getMessage());
        }
        SaslExchange.Login actual = null;
        try {
            actual = ours().check(WebToken.parse(token), System.currentTimeMillis());
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).doesNotContain(token);
        }

        assertThat(expected != null).as("accepted by Kafka: %s", refusal).isEqualTo(isAccepted);
        assertThat(actual != null).as("accepted here").isEqualTo(isAccepted);
        if (expected != null) {
            assertThat(actual).isEqualTo(new SaslExchange.Login(expected.principalName(), expected.lifetimeMs()));
        }
    }
}
