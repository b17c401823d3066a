package io.tidemark.registry.internal.store;

import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.ParsedSchema;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryException;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A valid schema that a client wants to register, find or check.
 *
 * @param schema the form in which it would be stored
 * @param parser parses registered versions
 */
public record Candidate(
        String subject, SchemaSource schema, ParsedSchema parsed, Function<SchemaVersion, ParsedSchema> parser) {
    /**
     * Returns the latest of some versions that is this schema. A schema without references also finds its equal with them.
     * With {@code normalize}, a version that differs only in details is found if there is no better one.
     */
    public Optional<SchemaVersion> findIn(List<SchemaVersion> versions, boolean normalize) {
        return registeredIn(versions, normalize).or(() -> versions.stream()
                .filter(version -> normalize && isOtherNotationOf(version))
                .reduce((older, newer) -> newer));
    }

    /** Returns the latest of some versions that makes it unnecessary to add this schema. */
    Optional<SchemaVersion> registeredIn(List<SchemaVersion> versions, boolean normalize) {
        return versions.stream()
                .filter(version -> isSame(version, normalize) || isResolvedFormOf(version))
                .reduce((older, newer) -> newer);
    }

    boolean isSame(SchemaVersion version, boolean normalize) {
        return schema.equals(version.schema())
                || normalize && isOtherNotationOf(version) && parsed.isServedBy(parser.apply(version));
    }

    private boolean isOtherNotationOf(SchemaVersion version) {
        SchemaSource other = version.schema();
        return schema.type() == other.type()
                && Set.copyOf(schema.references()).equals(Set.copyOf(other.references()))
                && readable(version)
                        .filter(stored -> parsed.normalized().equals(stored.normalized()))
                        .isPresent();
    }

    private boolean isResolvedFormOf(SchemaVersion version) {
        return schema.references().isEmpty()
                && parsed.resolved().isPresent()
                && parsed.resolved().equals(readable(version).flatMap(ParsedSchema::resolved));
    }

    /** A stored schema that cannot be read must not hide the others. */
    private Optional<ParsedSchema> readable(SchemaVersion version) {
        try {
            return Optional.of(parser.apply(version));
        } catch (RegistryException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns a sentence for each reason why this schema cannot follow some versions.
     *
     * @param versions the oldest first
     */
    public List<String> violations(Compatibility level, List<SchemaVersion> versions) {
        List<String> found = new ArrayList<>();
        int first = level.isTransitive() ? 0 : Math.max(0, versions.size() - 1);
        for (SchemaVersion version : versions.subList(first, versions.size())) {
            if (level.isBackward()) {
                Formats.violations(parsed, parser.apply(version))
                        .forEach(violation -> found.add(
                                "the new schema cannot read data of version " + version.version() + ": " + violation));
            }
            if (level.isForward()) {
                Formats.violations(parser.apply(version), parsed)
                        .forEach(violation -> found.add(
                                "version " + version.version() + " cannot read data of the new schema: " + violation));
            }
        }
        return found;
    }
}
