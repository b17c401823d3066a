package io.tidemark.broker.security.sasl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebTokenTest {
    private final SigningKey key = new SigningKey("first");

    @Test
    void aMalformedTokenIsRefusedWithoutBeingQuoted() {
        for (String claims : List.of(
                "{\"sub\":secret}", "[\"secret\"]", "{\"secret\":" + "[".repeat(9000) + "]".repeat(9000) + "}")) {
            String token = "e30." + Base64.getUrlEncoder().encodeToString(claims.getBytes(UTF_8)) + ".";

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> WebToken.parse(token))
                    .withMessageNotContainingAny("secret", token)
                    .withNoCause();
        }
    }

    @Test
    void theSignatureOfAnotherKeyWithTheSameIdIsWrong() {
        WebToken token = WebToken.parse(key.sign(Map.of("sub", "alice"), 0));

        assertThat(KeySet.parse(new SigningKey("first").keySet()).check(token)).isEqualTo(KeySet.Signature.WRONG);
        assertThat(KeySet.parse(key.keySet()).check(token)).isEqualTo(KeySet.Signature.VALID);
        assertThat(KeySet.parse(new SigningKey("second").keySet()).check(token))
                .isEqualTo(KeySet.Signature.UNKNOWN_KEY);
    }

    @Test
    void aSignedTokenExpiresByTheClockOfTheNode() {
        KeySets.KeySource source = new KeySets.KeySource() {
            @Override
            public KeySet keys() {
                return KeySet.parse(key.keySet());
            }

            @Override
            public void refresh() {}
        };
        SignedTokenCheck check = new SignedTokenCheck(source, "file:/keys", List.of(), null, "sub", "scope", 30);
        WebToken token = WebToken.parse(key.sign(Map.of("sub", "alice", "aud", "any", "iss", "any"), 0));

        assertThat(check.check(token, 3_629_999)).isEqualTo(new SaslExchange.Login("alice", 3_600_000));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> check.check(token, 3_630_000))
                .withMessage("the token has expired");
    }

    @Test
    void anInvalidKeyIsNamed() {
        KeySet keys = KeySet.parse("{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"first\"}]}");

        assertThat(keys.isEmpty()).isTrue();
        assertThat(keys.unreadableKeyIds()).containsExactly("first");
    }
}
