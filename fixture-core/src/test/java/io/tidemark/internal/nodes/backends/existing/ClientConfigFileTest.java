package io.tidemark.internal.nodes.backends.existing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientConfigFileTest {
    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "ISO-8859-1,false"})
    void isReadAsEditorsSaveIt(String charset, boolean hasMark, @TempDir Path folder) throws IOException {
        String text =
                (hasMark ? "\uFEFF" : "") + "security.protocol=SASL_PLAINTEXT \r\n# Zürich\r\nsasl.mechanism=PLAIN \r\n"
                        + "sasl.jaas.config=a.PlainLoginModule required username=\"a\" password=\"größe\";\r\n";
        Path file = Files.writeString(folder.resolve("client.properties"), text, Charset.forName(charset));

        Map<String, String> settings = ExistingClusterBackend.clientConfigIn(" " + file + " ");

        assertThat(settings.get("sasl.jaas.config")).contains("größe");
        assertThat(ClientSecurity.of(settings).login().mechanism()).isEqualTo("PLAIN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.PlainLoginModule required username=\"a", "a.PlainLoginModule required username=\"a\";"})
    void aWrongLoginIsReportedUnderTheNameInTheFile(String login) {
        Map<String, String> settings =
                Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", login);

        assertThatThrownBy(() -> ClientSecurity.of(settings)).hasMessageContaining(" sasl.jaas.config ");
    }

    static Stream<Arguments> damagedStores() {
        return Stream.of("JKS", "PKCS12")
                .flatMap(type -> Stream.of(
                        damage(type, bytes -> new byte[0], "the file is empty"),
                        damage(type, bytes -> Arrays.copyOf(bytes, 20), "is not a complete " + type),
                        damage(type, bytes -> new String(bytes, UTF_8).getBytes(UTF_8), "filtering of resources"),
                        damage(type, Base64.getEncoder()::encode, "the file is text"),
                        damage(type, bytes -> "-----BEGIN CERTIFICATE-----\n".getBytes(UTF_8), "in PEM format"),
                        damage(type, bytes -> bytes, "the password is incorrect")));
    }

    private static Arguments damage(String type, UnaryOperator<byte[]> change, String cause) {
        return Arguments.of(type, change, cause);
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("damagedStores")
    void aStoreThatCannotBeReadIsReportedWithTheCause(
            String type, UnaryOperator<byte[]> change, String cause, @TempDir Path folder) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, "secret".toCharArray());
        Path file = Files.write(folder.resolve("truststore"), change.apply(bytes.toByteArray()));
        Map<String, String> settings = Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                type,
                "ssl.truststore.location",
                file.toString(),
                "ssl.truststore.password",
                "another");

        assertThatThrownBy(() -> ClientSecurity.of(settings)).hasMessageContainingAll(file.toString(), cause);
    }
}
