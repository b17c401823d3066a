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
import org.junit.jupiter.params.provider.CsvSource;

class UserTextTest {
    private static final String TEXT = "node.id=1\n# Zürich\nrack=Genève €\n";
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    @ParameterizedTest
    @CsvSource({"UTF-8,0", "UTF-8,1", "UTF-8,2", "UTF-16LE,1", "UTF-16BE,1"})
    void readsUnicodeWithEveryLineEnd(String charset, int marks) throws IOException {
        for (String lineEnd : List.of("\n", "\r\n", "\r")) {
            byte[] saved = ("\uFEFF".repeat(marks) + TEXT.replace("\n", lineEnd)).getBytes(Charset.forName(charset));

            assertThat(UserText.decode(saved)).isEqualTo(TEXT);
            assertThat(UserText.decodeAscii(saved)).isEqualTo(TEXT);
            assertThat(UserText.properties(saved)).isEqualTo(Map.of("node.id", "1", "rack", "Genève €"));
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE,0", "UTF-16BE,0", "UTF-32LE,0", "UTF-32LE,1", "UTF-32BE,0", "UTF-32BE,1"})
    void refusesUtf32AndUtf16WithoutAMark(String charset, int marks) {
        byte[] saved = ("\uFEFF".repeat(marks) + TEXT).getBytes(Charset.forName(charset));

        assertThatIOException()
                .isThrownBy(() -> UserText.decode(saved))
                .withMessageContainingAll("line 1 has a zero byte", "UTF-32", "UTF-16 without a byte order mark");
        assertThatIOException().isThrownBy(() -> UserText.properties(saved)).withMessageContaining("zero byte");
        assertThatIOException().isThrownBy(() -> UserText.decodeAscii(saved)).withMessageContaining("zero byte");
    }

    @Test
    void namesTheLineAndTheEncodingOfWhatIsNotUnicode() {
        assertThatIOException()
                .isThrownBy(() -> UserText.decode("{\r\"doc\": \"Größe\"}".getBytes(ISO_8859_1)))
                .withMessageContainingAll("line 2 is not UTF-8", "0xF6", "ISO-8859-1");
        assertThatIOException()
                .isThrownBy(() -> UserText.decode(Arrays.copyOf("\uFEFFa\nbc".getBytes(UTF_16LE), 9)))
                .withMessageContaining("line 2 is not UTF-16");
        assertThatIOException()
                .isThrownBy(() -> UserText.properties("a=1\nb=2\u001A".getBytes(UTF_8)))
                .withMessageContaining("line 2 has Ctrl-Z");
    }

    @Test
    void readsPropertiesInLatin1UpToTheirLastByte() throws IOException {
        assertThat(UserText.properties("a=1\r\nb=café".getBytes(ISO_8859_1))).isEqualTo(Map.of("a", "1", "b", "café"));
    }

    @Test
    void refusesPropertiesWhoseValuesLatin1WouldGarble() {
        for (String value : List.of("Zürich", "€", "東京")) {
            byte[] mixed = (new String(("a=" + value).getBytes(UTF_8), ISO_8859_1) + "\n# é").getBytes(ISO_8859_1);

            assertThatIOException()
                    .isThrownBy(() -> UserText.properties(mixed))
                    .withMessageContaining("line 2 is not UTF-8");
        }
        assertThatIOException()
                .isThrownBy(() -> UserText.properties("a=5 €".getBytes(WINDOWS)))
                .withMessageContainingAll("line 1 is not UTF-8", "0x80", "Windows-1252");
    }

    @Test
    void readsValuesThatOnlyLookGarbled() throws IOException {
        assertThat(UserText.properties("password=Ä§".getBytes(UTF_8))).isEqualTo(Map.of("password", "Ä§"));
    }

    @Test
    void commentsOfPropertiesAndOfPemMayBeInWindows1252() throws IOException {
        byte[] saved = "# 5 €\r\na=1".getBytes(WINDOWS);

        assertThat(UserText.properties(saved)).isEqualTo(Map.of("a", "1"));
        assertThat(UserText.decodeAscii(saved)).endsWith("\na=1");
    }

    @Test
    void findsNamesBehindInvisibleCharacters() throws IOException {
        byte[] joined = "a=1\n\uFEFFb=2\n\u00A0\u00A0c\u200B=3\n\uFEFF# d\n\u00A0\n".getBytes(UTF_8);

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
