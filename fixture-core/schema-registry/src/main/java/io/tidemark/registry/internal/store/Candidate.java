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
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A valid schema that a client wants to register, find or check.
 *
 * @param schema the form in which it would be stored
 * @param parser parses registered versions
 */
public record Candidate(
        String subject, SchemaSource schema, HashedSchema hashed, Function<SchemaVersion, HashedSchema> parser) {
    ParsedSchema parsed() {
        return hashed.parsed();
    }

    /**
     * Returns the latest of some versions that is this schema. A schema without references also finds its equal with them.
     * With {@code normalize}, a version that differs only in details is found if there is no better one.
     */
    public Optional<SchemaVersion> findIn(List<SchemaVersion> versions, boolean normalize) {
        return findIn(versions, normalize, any -> true);
    }

    /** @param isWanted is asked only about the versions that are this schema */
    Optional<SchemaVersion> findIn(List<SchemaVersion> versions, boolean normalize, Predicate<SchemaVersion> isWanted) {
        return registeredIn(versions, normalize, isWanted)
                .or(() ->
                        latest(versions, version -> normalize && isOtherNotationOf(version) && isWanted.test(version)));
    }

    /** Returns the latest of some versions that makes it unnecessary to add this schema. */
    Optional<SchemaVersion> registeredIn(
            List<SchemaVersion> versions, boolean normalize, Predicate<SchemaVersion> isWanted) {
        return latest(
                versions,
                version -> (isSame(version, normalize) || isResolvedFormOf(version)) && isWanted.test(version));
    }

    private static Optional<SchemaVersion> latest(List<SchemaVersion> versions, Predicate<SchemaVersion> condition) {
        return IntStream.rangeClosed(1, versions.size())
                .mapToObj(fromEnd -> versions.get(versions.size() - fromEnd))
                .filter(condition)
                .findFirst();
    }

    boolean isSame(SchemaVersion version, boolean normalize) {
        return schema.equals(version.schema())
                || normalize
                        && isOtherNotationOf(version)
                        && parsed().isServedBy(parser.apply(version).parsed());
    }

    private boolean isOtherNotationOf(SchemaVersion version) {
        SchemaSource other = version.schema();
        return schema.type() == other.type()
                && (schema.references().equals(other.references())
                        || Set.copyOf(schema.references()).equals(Set.copyOf(other.references())))
                && readable(version).filter(hashed::hasNormalizedFormOf).isPresent();
    }

    private boolean isResolvedFormOf(SchemaVersion version) {
        return schema.references().isEmpty()
                && hashed.hasResolvedForm()
                && readable(version).filter(hashed::hasResolvedFormOf).isPresent();
    }

    /** A stored schema that cannot be read must not hide the others. */
    private Optional<HashedSchema> readable(SchemaVersion version) {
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
                Formats.violations(parsed(), parser.apply(version).parsed())
                        .forEach(violation -> found.add(
                                "the new schema cannot read data of version " + version.version() + ": " + violation));
            }
            if (level.isForward()) {
                Formats.violations(parser.apply(version).parsed(), parsed())
                        .forEach(violation -> found.add(
                                "version " + version.version() + " cannot read data of the new schema: " + violation));
            }
        }
        return found;
    }
}
