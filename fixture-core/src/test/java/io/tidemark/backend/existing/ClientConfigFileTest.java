package io.tidemark.backend.existing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
