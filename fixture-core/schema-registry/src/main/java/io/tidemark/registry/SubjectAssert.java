package io.tidemark.registry;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;
import java.util.stream.IntStream;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions on a subject. They register nothing. A check of compatibility fails if it has nothing to check: if the
 * subject does not exist, or the level is NONE.
 *
 * <pre>{@code
 * assertThat(registry.subject("orders-value")).hasVersions(1).accepts(withOptionalField); // passes
 * assertThat(registry.subject("orders-value")).keepsConsumersWorkingWith(withoutAmount);  // fails and names the field
 * }</pre>
 */
@ApiStatus.Stable
public final class SubjectAssert extends AbstractAssert<SubjectAssert, SubjectHandle> {
    SubjectAssert(SubjectHandle subject) {
        super(subject, SubjectAssert.class);
    }

    /** Verifies that the subject has a version that is not deleted. */
    public SubjectAssert exists() {
        return actual.versions().isEmpty() ? check(false, "exist", "the subjects are " + actual.allSubjects()) : this;
    }

    /** Verifies that the subject has no versions, or only deleted ones. */
    public SubjectAssert doesNotExist() {
        return hasVersions();
    }

    /** Verifies the numbers of the versions that are not deleted, in ascending order. */
    public SubjectAssert hasVersions(int... numbers) {
        List<Integer> expected = IntStream.of(numbers).boxed().toList();
        List<Integer> found =
                actual.versions().stream().map(SchemaVersion::version).toList();
        return check(found.equals(expected), "have the versions " + expected, "it has " + found);
    }

    /** Verifies the schema of the latest version, whatever its notation is. */
    public SubjectAssert hasLatestSchema(SchemaSource schema) {
        exists();
        return check(
                actual.isLatest(schema),
                "have the latest schema " + schema.text(),
                "it has " + actual.latest().schema().text());
    }

    /** Verifies the level that applies to the subject. */
    public SubjectAssert hasCompatibility(Compatibility level) {
        return check(actual.compatibility() == level, "have the level " + level, "it has " + actual.compatibility());
    }

    /** Verifies that a schema is compatible at the level of the subject. */
    public SubjectAssert accepts(SchemaSource schema) {
        return accepts(schema, actual.compatibility());
    }

    /** Verifies that a schema is compatible at the given level. */
    public SubjectAssert accepts(SchemaSource schema, Compatibility level) {
        return compatible(schema, level, "accept the schema at level " + level);
    }

    /** Verifies that consumers with any version of the subject can read data of a new schema: FORWARD_TRANSITIVE. */
    public SubjectAssert keepsConsumersWorkingWith(SchemaSource schema) {
        return compatible(schema, Compatibility.FORWARD_TRANSITIVE, "keep its consumers working with the new schema");
    }

    /**
     * Verifies that a schema is incompatible at the level of the subject.
     *
     * @param reason a part of one of the reasons, for example {@code READER_FIELD_MISSING_DEFAULT_VALUE}
     */
    public SubjectAssert refuses(SchemaSource schema, String reason) {
        exists();
        List<String> violations = actual.violations(schema, actual.compatibility());
        return check(
                violations.stream().anyMatch(violation -> violation.contains(reason)),
                "refuse the schema with [" + reason + "]",
                violations.isEmpty()
                        ? "level " + actual.compatibility() + " accepts it"
                        : String.join("\n  ", violations));
    }

    private SubjectAssert compatible(SchemaSource schema, Compatibility level, String expected) {
        exists();
        check(level != Compatibility.NONE, expected, "this level checks nothing; pass another one");
        List<String> violations = actual.violations(schema, level);
        return check(violations.isEmpty(), expected, String.join("\n  ", violations));
    }

    private SubjectAssert check(boolean isMet, String expected, String found) {
        if (!isMet) {
            throw failure("Expected %s to %s, but%n  %s", actual, expected, found);
        }
        return this;
    }
}
