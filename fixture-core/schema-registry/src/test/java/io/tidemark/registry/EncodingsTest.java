package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schema files and request bodies, as editors and shells write them. */
class EncodingsTest extends ServedInMemory {
    private static final Map<String, String> FILES = Map.of(
            "order.avsc",
                    "{'type':'record','name':'Order',\n'fields':[ // one\n{'name':'city','type':'string','default':'K\u00f6ln'}]}\n",
            "order.json", "{'type':'object',\n'properties':{\n'city':{'enum':['K\u00f6ln']}}}\n",
            "order.proto",
                    "syntax = 'proto2';\n// An order\nmessage Order { optional string city = 1 [default = 'K\u00f6ln']; }\n");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"order.avsc", "order.json", "order.proto"})
    void utf8AndMarkedUtf16AreTheSameSchema(String name) throws IOException {
        String clean = FILES.get(name).replace('\'', '"');
        SchemaType type = file(name, clean, "UTF-8").type();
        assertThat(registerAndServe("a", SchemaSource.of(type, clean))).contains("K\u00f6ln");

        for (String mark : List.of("", "\ufeff")) {
            for (String lineEnd : List.of("\n", "\r\n", "\r")) {
                String text = mark + clean.replace("\n", lineEnd);
                assertThat(rest.register("a", SchemaSource.of(type, text)).id()).isEqualTo(1);
                for (String charset : mark.isEmpty() ? List.of("UTF-8") : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
                    assertThat(file(name, text, charset).text()).as(charset).isEqualTo(clean);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"order.avsc", "order.json", "order.proto"})
    void latin1IsRefusedByName(String name) {
        assertThatThrownBy(() -> file(name, FILES.get(name).replace('\'', '"'), "ISO-8859-1"))
                .hasMessageContainingAll(name, "line 3", "ISO-8859-1", "UTF-8");
    }

    @Test
    void bodyIsUnicodeWhateverItsHeaderSays() {
        String body = "{\"schemaType\":\"JSON\",\r\"schema\":\"{\\\"title\\\":\\\"K\u00f6ln\\\"}\"}";

        post(body, "ISO-8859-1", "").hasError(400, "ISO-8859-1");
        post(body, "ISO-8859-1", "; charset=ISO-8859-1").hasError(400, "POST /subjects/a/versions");
        assertThat(post(body, "UTF-8", "; charset=ISO-8859-1").text()).contains("K\u00f6ln");
        assertThat(post("\ufeff" + body, "UTF-8", "").id()).isEqualTo(1);
        assertThat(post("\ufeff" + body, "UTF-16LE", "").id()).isEqualTo(1);
    }

    private Rest.Reply post(String body, String charset, String parameter) {
        return rest.send(
                "POST /subjects/a/versions",
                body.getBytes(Charset.forName(charset)),
                http -> http.setRequestProperty("Content-Type", "application/json" + parameter));
    }

    private SchemaSource file(String name, String text, String charset) throws IOException {
        return SchemaSource.file(Files.writeString(folder.resolve(name), text, Charset.forName(charset))
                .toString());
    }
}
