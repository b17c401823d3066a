package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tidemark.broker.config.InvalidConfigException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code server.properties} that {@link Main} reads. */
class PropertiesFileTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "ISO-8859-1,false"})
    void isReadAsEditorsSaveIt(String charset, boolean hasMark) throws IOException {
        String text = (hasMark ? "\uFEFF" : "") + "node.id=1\r\n# Genève\r\nbroker.rack=Zürich\r\n";
        Path file = Files.writeString(folder.resolve("server.properties"), text, Charset.forName(charset));

        assertThat(Main.properties(file)).isEqualTo(Map.of("node.id", "1", "broker.rack", "Zürich"));
    }

    @Test
    void oneThatCannotBeReadIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("server.properties"), "log.dirs=C:\\users\\kafka");

        assertThatExceptionOfType(InvalidConfigException.class)
                .isThrownBy(() -> Main.properties(file))
                .withMessageContainingAll("[" + file + "]", "line 1");
    }
}
