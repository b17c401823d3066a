package io.tidemark.broker.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are one key that protects nothing, as {@code openssl pkcs8 -topk8} of OpenSSL 3.0 writes it with its options. */
class PemTest {
    @ParameterizedTest
    @CsvSource({"default,secret", "aes128-sha1,secret", "aes256-sha512,secret", "pkcs12-3des,secret", "umlaut,größe"})
    void decryptsTheKeysOfOpenSsl(String name, String password) throws Exception {
        assertThat(key(name, password)).isEqualTo(key("plain", null));
    }

    @ParameterizedTest
    @CsvSource({
        "default,wrong,is ssl.key.password right",
        "default,,set ssl.key.password",
        "scrypt,secret,-v2 aes-256-cbc converts it",
        "des3,secret,-v2 aes-256-cbc converts it",
        "aes192,secret,-v2 aes-256-cbc converts it",
        "many-iterations,secret,the limit is 2000000",
        "traditional,,openssl pkcs8 -topk8 converts"
    })
    void saysWhatToDoWithAKeyThatItCannotRead(String name, String password, String advice) {
        assertThatExceptionOfType(GeneralSecurityException.class)
                .isThrownBy(() -> key(name, password))
                .withMessageContaining(advice);
    }

    private static byte[] key(String name, @Nullable String password) throws Exception {
        return Pem.keyStore(text(name), text("certificate"), password)
                .getKey("key", Pem.password(password))
                .getEncoded();
    }

    static String text(String name) throws IOException {
        try (InputStream in = PemTest.class.getResourceAsStream(name + ".pem")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
