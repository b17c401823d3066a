package io.tidemark.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.rules.FuzzInputs;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** JSON, as a key set and as the claims of a token, and the entry of a JAAS config are read or refused. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class JsonFuzzTest {
    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            KeySet.parse(text);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotBlank();
        }
        try {
            WebToken token = WebToken.parse("e30." + Base64.getUrlEncoder().encodeToString(input) + ".");
            token.texts("scope");
            token.timeMs("exp", 0);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).startsWith("the token is malformed");
        }
        try {
            JaasEntry.parse("sasl.jaas.config", text);
        } catch (InvalidConfigException e) {
            assertThat(e.getMessage()).contains("sasl.jaas.config");
        }
    }

    private static List<byte[]> examples() {
        return Stream.of(
                        "{\"sub\":\"a\\u00e9\\n\",\"scope\":[\"a\",null,true],\"exp\":-1.5e3}",
                        "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"a\",\"e\":\"AQAB\",\"n\":\"" + "wxyz".repeat(43)
                                + "\"}]}",
                        "{\"keys\":[{\"kty\":\"EC\",\"use\":\"sig\",\"alg\":\"ES256\",\"crv\":\"P-256\",\"x\":\"AQAB\",\"y\":\"AQAB\"}]}",
                        "a.PlainLoginModule required user_a=\"b\\\"c\" d='e';")
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(JsonFuzzTest.class, JsonFuzzTest::fuzzerTestOneInput, examples());
    }
}
