package io.tidemark.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.types.SecurityProtocol;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.OctJwkGenerator;
import org.jose4j.jwk.OctetKeyPairJsonWebKey;
import org.jose4j.jwk.OkpJwkGenerator;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares with Kafka's validator which keys, algorithms and scopes a signed token may have. */
@Isolated("It sets a system property")
class TokensBesideKafkaTest {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final Map<String, JsonWebKey> KEYS = new HashMap<>();

    /** The entries of key sets, by their ids. */
    private static final Map<String, String> ENTRIES = new HashMap<>(Map.of(
            "unknown-curve", "{'kty':'EC','kid':'unknown-curve','crv':'BP-256','x':'AA','y':'AA'}",
            "unknown-type", "{'kty':'AKP','kid':'unknown-type'}",
            "incomplete", "{'kty':'RSA','kid':'incomplete'}"));

    @TempDir
    Path folder;

    private final Map<String, String> configs = new TreeMap<>();

    private record Accepted(boolean byKafka, boolean here) {}

    @BeforeAll
    static void createKeys() throws JoseException {
        add("rsa", RsaJwkGenerator.generateJwk(2048));
        add("rsa-1024", RsaJwkGenerator.generateJwk(1024));
        add("ec", EcJwkGenerator.generateJwk(EllipticCurves.P256));
        add("ec-second", EcJwkGenerator.generateJwk(EllipticCurves.P256));
        add("ec-384", EcJwkGenerator.generateJwk(EllipticCurves.P384));
        add("ed25519", OkpJwkGenerator.generateJwk(OctetKeyPairJsonWebKey.SUBTYPE_ED25519));
        add("ed448", OkpJwkGenerator.generateJwk(OctetKeyPairJsonWebKey.SUBTYPE_ED448));
        add("secret", OctJwkGenerator.generateJwk(256));
        add("secret-short", OctJwkGenerator.generateJwk(128));
        JsonWebKey encrypting = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        encrypting.setUse("enc");
        add("encrypting", encrypting);
    }

    private static void add(String keyId, JsonWebKey key) {
        key.setKeyId(keyId);
        KEYS.put(keyId, key);
        ENTRIES.put(keyId, key.toJson(JsonWebKey.OutputControlLevel.INCLUDE_SYMMETRIC));
    }

    @AfterEach
    void removeProperty() {
        System.clearProperty(ALLOWED_URLS);
    }

    @ParameterizedTest
    @CsvSource({
        "true, RS256, rsa, rsa, rsa",
        "true, RS512, rsa, rsa, rsa",
        "true, PS256, rsa, rsa, rsa",
        "true, ES384, ec-384, ec-384, ec ec-384",
        "true, EdDSA, ed25519, ed25519, rsa ed25519",
        "true, EdDSA, ed448, ed448, ed25519 ed448",
        "true, HS256, secret, secret, secret",
        "false, HS256, secret-short, secret-short, secret-short",
        "false, ES256, encrypting, encrypting, encrypting",
        "true, RS256, rsa, rsa, unknown-curve rsa",
        "true, RS256, rsa, rsa, unknown-type incomplete rsa",
        "false, ES256, ec, unknown-curve, unknown-curve ec",
        "true, ES256, ec-second, ec-second, ec ec-second",
        "false, ES256, ec-second, ec, ec ec-second",
        "true, ES256, ec, , ec ec-second",
        "false, ES256, ec-second, , ec ec-second",
        "true, ES256, ec-second, , rsa encrypting ec-second",
        "true, ES384, ec-384, , ec ec-384"
    })
    void choosesTheKeyAsKafkaDoes(boolean isAccepted, String algorithm, String signer, String keyId, String keySet)
            throws Exception {
        assertThat(check(token(algorithm, signer, keyId, ""), keySet)).isEqualTo(new Accepted(isAccepted, isAccepted));
    }

    @Test
    void publicKeyIsNoSharedSecret() throws Exception {
        JsonWebSignature token = token("HS256", "secret", "rsa", "");
        token.setKey(new HmacKey(KEYS.get("rsa").getKey().getEncoded()));

        assertThat(check(token, "rsa")).isEqualTo(new Accepted(false, false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "true | 'read write'",
                "true | 'read read'",
                "true | ['read','write']",
                "true | []",
                "true | null",
                "true | 7",
                "false | ''",
                "false | ' '",
                "false | ['read','']",
                "false | ['read',' ']",
                "false | ['read','read']",
                "false | ['read',' read ']",
                "false | ['read',null]",
                "false | ['read',7]"
            })
    void checksTheScopesAsKafkaDoes(boolean isAccepted, String scope) throws Exception {
        assertThat(check(token("ES256", "ec", "ec", ",'scope':" + scope), "ec"))
                .isEqualTo(new Accepted(isAccepted, isAccepted));
    }

    @Test
    void configNamesTheClaimWithTheScopes() throws Exception {
        configs.put(SaslConfigs.SASL_OAUTHBEARER_SCOPE_CLAIM_NAME, "scp");

        assertThat(check(token("ES256", "ec", "ec", ",'scope':''"), "ec")).isEqualTo(new Accepted(true, true));
        assertThat(check(token("ES256", "ec", "ec", ",'scp':''"), "ec")).isEqualTo(new Accepted(false, false));
    }

    @Test
    void tokenFromBefore1970IsRefused() throws Exception {
        JsonWebSignature token = token("ES256", "ec", "ec", "");
        token.setPayload(token.getUnverifiedPayload().replace("\"iat\":0", "\"iat\":-1"));

        assertThat(check(token, "ec")).isEqualTo(new Accepted(false, false));
    }

    /** A listed departure. */
    @Test
    void onlyKafkaRefusesAShortRsaKey() throws Exception {
        assertThat(check(token("RS256", "rsa-1024", "rsa-1024", ""), "rsa-1024"))
                .isEqualTo(new Accepted(false, true));
    }

    /** A listed departure. */
    @Test
    void onlyKafkaReadsANestedToken() throws Exception {
        JsonWebSignature outer = token("ES256", "ec", "ec", "");
        outer.setContentTypeHeaderValue("JWT");
        assertThat(check(outer, "ec")).isEqualTo(new Accepted(false, true));

        outer.setPayload(token("ES256", "ec", "ec", "").getCompactSerialization());
        assertThat(check(outer, "ec")).isEqualTo(new Accepted(true, false));
    }

    private static JsonWebSignature token(String algorithm, String signer, String keyId, String moreClaims) {
        JsonWebSignature token = new JsonWebSignature();
        long expiry = System.currentTimeMillis() / 1000 + 3600;
        token.setPayload(
                json("{'iss':'issuer','aud':'kafka','sub':'alice','iat':0,'exp':" + expiry + moreClaims + "}"));
        token.setAlgorithmHeaderValue(algorithm);
        if (keyId != null) {
            token.setKeyIdHeaderValue(keyId);
        }
        JsonWebKey key = KEYS.get(signer);
        token.setKey(key instanceof PublicJsonWebKey pair ? pair.getPrivateKey() : key.getKey());
        token.setDoKeyValidation(false);
        return token;
    }

    /** @param keyIds those of the key set, separated by spaces */
    private Accepted check(JsonWebSignature token, String keyIds) throws Exception {
        String keySet = json(
                Stream.of(keyIds.split(" ")).map(ENTRIES::get).collect(Collectors.joining(",", "{'keys':[", "]}")));
        String url = Files.writeString(Files.createTempFile(folder, "keys", ".json"), keySet)
                .toUri()
                .toString();
        System.setProperty(ALLOWED_URLS, url);
        configs.put(SaslConfigs.SASL_OAUTHBEARER_JWKS_ENDPOINT_URL, url);
        configs.put(SaslConfigs.SASL_OAUTHBEARER_EXPECTED_ISSUER, "issuer");
        configs.put(SaslConfigs.SASL_OAUTHBEARER_EXPECTED_AUDIENCE, "kafka");
        String text = token.getCompactSerialization();
        return new Accepted(isAcceptedByKafka(text), isAcceptedHere(text, keySet));
    }

    private boolean isAcceptedByKafka(String token) throws Exception {
        ConfigDef definition = new ConfigDef();
        SaslConfigs.addClientSaslSupport(definition);
        try (BrokerJwtValidator validator = new BrokerJwtValidator()) {
            validator.configure(
                    definition.parse(configs),
                    "OAUTHBEARER",
                    List.of(new AppConfigurationEntry(
                            "OAuthBearerLoginModule",
                            AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                            Map.of())));
            return catchThrowable(() -> validator.validate(token)) == null;
        }
    }

    private boolean isAcceptedHere(String token, String keySet) {
        ListenerSecurity listener = ListenerSecurity.of("CLIENTS", SecurityProtocol.SASL_SSL, new TreeMap<>(configs));
        KeySets.KeySource source = new KeySets.KeySource() {
            @Override
            public KeySet keys() {
                return KeySet.parse(keySet);
            }

            @Override
            public void refresh() {}
        };
        SignedTokenCheck check = SignedTokenCheck.of(listener, listener.values(), (url, values) -> source);
        try {
            check.check(WebToken.parse(token), System.currentTimeMillis());
            return true;
        } catch (IllegalArgumentException refusal) {
            return false;
        }
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
