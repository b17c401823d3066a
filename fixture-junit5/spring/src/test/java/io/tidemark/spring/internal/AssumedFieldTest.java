package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Gap;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssumedFieldTest {
    @Test
    void thisVersionOfSpringHasAllFields() {
        assertThat(AssumedField.ALL).allMatch(field -> ByName.isPresent("org.springframework." + field.type()));
        assertThat(gapsOf(AssumedField.ALL)).isEmpty();
    }

    @Test
    void missingFieldIsReported() {
        assertThat(gapsOf(List.of(new AssumedField("kafka.core.KafkaTemplate", "renamed", "inner clients"))))
                .containsExactly(
                        new Gap(
                                Gap.Kind.NOT_CHECKED,
                                "inner clients",
                                "this version of org.springframework.kafka.core.KafkaTemplate has no field renamed, through which Tidemark finds them"));
    }

    @Test
    void libraryThatTheApplicationLacksIsNotReported() {
        assertThat(gapsOf(List.of(new AssumedField("absent.Library", "field", "anything"))))
                .isEmpty();
    }

    private static List<Gap> gapsOf(List<AssumedField> fields) {
        Coverage coverage = new Coverage();
        fields.forEach(field -> field.reportIfMissing(coverage::notChecked));
        return coverage.report("", 0, 0, List.of()).gaps();
    }
}
