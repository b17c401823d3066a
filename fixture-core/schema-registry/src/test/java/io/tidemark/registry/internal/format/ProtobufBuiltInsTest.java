package io.tidemark.registry.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufBuiltInsTest {
    /** Google's own files are on the class path of these tests. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "calendar_period",
                "color",
                "date",
                "datetime",
                "dayofweek",
                "decimal",
                "expr",
                "fraction",
                "interval",
                "latlng",
                "localized_text",
                "money",
                "month",
                "phone_number",
                "postal_address",
                "quaternion",
                "timeofday"
            })
    void typesAreThoseOfGoogle(String name) {
        String file = "google/type/" + name + ".proto";
        String original = SchemaSource.file(file).text().replaceAll("(?m)^option .*", "");

        String builtIn = ProtobufBuiltIns.find(file).orElseThrow();

        assertThat(Formats.parse(SchemaType.PROTOBUF, builtIn, Map.of()).canonical())
                .isEqualTo(
                        Formats.parse(SchemaType.PROTOBUF, original, Map.of()).canonical());
    }
}
