package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.ParsedSchema;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each pair of schemas in the folder {@code pairs}, in both directions and at each level. */
class CompatibilityTest {
    static Stream<Arguments> typesAndLevels() {
        return Stream.of(SchemaType.values())
                .flatMap(type -> Stream.of(Compatibility.values()).map(level -> Arguments.of(type, level)));
    }

    @ParameterizedTest
    @MethodSource("typesAndLevels")
    void documentedRuleDecidesEachPair(SchemaType type, Compatibility level) throws IOException {
        List<Boolean> accepted = new ArrayList<>();
        for (SchemaChange change : SchemaChange.all(type)) {
            accepted.add(check(change, level));
        }

        assertThat(Collections.frequency(accepted, true)).isGreaterThanOrEqualTo(10);
        assertThat(Collections.frequency(accepted, false)).isGreaterThanOrEqualTo(level == Compatibility.NONE ? 0 : 10);
    }

    @Test
    void serializedProtobufIsTheSameSchema() throws IOException {
        for (SchemaChange change : SchemaChange.all(SchemaType.PROTOBUF)) {
            ParsedSchema text = Formats.parse(SchemaType.PROTOBUF, change.next().text(), Map.of());

            assertThat(Formats.parse(SchemaType.PROTOBUF, text.serialized(), Map.of())
                            .normalized())
                    .isEqualTo(text.normalized());
            assertThat(Formats.parse(SchemaType.PROTOBUF, text.canonical(), Map.of())
                            .canonical())
                    .isEqualTo(text.canonical());
        }
    }

    private static boolean check(SchemaChange change, Compatibility level) {
        String rule = change.name();
        SchemaSource next = change.next();
        List<String> expected = Stream.of(
                        level.name().matches("(BACKWARD|FULL).*") ? change.backward() : "",
                        level.name().matches("(FORWARD|FULL).*") ? change.forward() : "")
                .filter(name -> !name.isEmpty())
                .toList();
        SubjectHandle subject = new SubjectHandle(MemoryLog.newStore(), "s");
        subject.compatibility(level);
        subject.register(change.old());

        assertThat(rules(subject.violations(next, level))).as(rule).isEqualTo(expected);
        assertThat(catchThrowable(() -> subject.register(next)) == null)
                .as(rule)
                .isEqualTo(expected.isEmpty());

        // Only a transitive level looks behind a compatible latest version.
        subject.compatibility(Compatibility.NONE);
        subject.register(next);
        assertThat(rules(subject.violations(next, level)))
                .as(rule)
                .isEqualTo(level.name().endsWith("TRANSITIVE") ? expected : List.of());
        return expected.isEmpty();
    }

    private static List<String> rules(List<String> violations) {
        return violations.stream()
                .map(violation -> violation.replaceAll(".*?: (\\w+) at .*", "$1"))
                .toList();
    }
}
