package io.tidemark.broker.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTest {
    private static final String TEXT = "node.id=1\n# Zürich\nrack=Genève €\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void readsUnicodeWithEveryLineEndAndWithOrWithoutAMark(String charset) throws IOException {
        for (String mark : List.of("", "\uFEFF", "\uFEFF\uFEFF")) {
            for (String lineEnd : List.of("\n", "\r\n", "\r")) {
                byte[] saved = (mark + TEXT.replace("\n", lineEnd)).getBytes(Charset.forName(charset));

                assertThat(UserText.decode(saved)).isEqualTo(TEXT);
                assertThat(UserText.properties(saved)).isEqualTo(Map.of("node.id", "1", "rack", "Genève €"));
            }
        }
    }

    @Test
    void namesTheLineAndTheEncodingOfWhatIsNotUnicode() {
        assertThatIOException()
                .isThrownBy(() -> UserText.decode("{\r\"doc\": \"Größe\"}".getBytes(ISO_8859_1)))
                .withMessageContainingAll("line 2 is not UTF-8", "0xF6", "ISO-8859-1");
        assertThatIOException()
                .isThrownBy(() -> UserText.decode(Arrays.copyOf("a\nbc".getBytes(UTF_16LE), 7)))
                .withMessageContaining("line 2 is not UTF-16LE");
        assertThatIOException()
                .isThrownBy(() -> UserText.properties("a=1\nb\0=\0".getBytes(UTF_8)))
                .withMessageContaining("line 2 has a zero byte");
    }

    @Test
    void readsEachLineOfPropertiesAsUtf8OrElseAsLatin1() throws IOException {
        String utf8 = new String("\uFEFF".getBytes(UTF_8), ISO_8859_1) + "a=é\nb="
                + new String("é".getBytes(UTF_8), ISO_8859_1);

        assertThat(UserText.properties(utf8.getBytes(ISO_8859_1))).isEqualTo(Map.of("a", "é", "b", "é"));
    }

    @Test
    void findsNamesBehindInvisibleCharacters() throws IOException {
        byte[] joined = "a=1\n\uFEFFb=2\n\u00A0\u00A0c\u200B=3\n\uFEFF# d\n\u00A0\n\u001A".getBytes(UTF_8);

        assertThat(UserText.properties(joined)).isEqualTo(Map.of("a", "1", "b", "2", "c", "3"));
    }

    @Test
    void namesTheLineWithAWindowsPathThatLooksLikeAnEscape() {
        assertThatIOException()
                .isThrownBy(() -> UserText.properties("# C:\\users\na=1\nlog.dirs=C:\\users\\me\nb=2".getBytes(UTF_8)))
                .withMessageContainingAll("line 3", "write a backslash as");
    }

    @Test
    void stopsReadingAtTheLimit() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'a';
            }

            @Override
            public int read(byte[] into, int start, int length) {
                Arrays.fill(into, start, start + length, (byte) 'a');
                return length;
            }
        };

        assertThatIOException().isThrownBy(() -> UserText.read(endless)).withMessageContaining("4194304 bytes");
    }
}
