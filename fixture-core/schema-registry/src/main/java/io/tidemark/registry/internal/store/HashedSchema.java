package io.tidemark.registry.internal.store;

import io.tidemark.registry.internal.format.ParsedSchema;
import org.jspecify.annotations.Nullable;

/**
 * A parsed schema that keeps the hashes of its normalized and its resolved form. A search compares a schema with many others,
 * and builds these forms again only for those with the same hash. Thread-safe.
 */
final class HashedSchema {
    private final ParsedSchema parsed;
    private volatile @Nullable Integer normalizedHash;

    /** It is 0 if the format has no resolved form. */
    private volatile @Nullable Integer resolvedHash;

    HashedSchema(ParsedSchema parsed) {
        this.parsed = parsed;
    }

    ParsedSchema parsed() {
        return parsed;
    }

    boolean hasNormalizedFormOf(HashedSchema other) {
        return normalizedHash() == other.normalizedHash() && parsed.normalized().equals(other.parsed.normalized());
    }

    boolean hasResolvedForm() {
        return resolvedHash() != 0;
    }

    boolean hasResolvedFormOf(HashedSchema other) {
        return resolvedHash() == other.resolvedHash() && parsed.resolved().equals(other.parsed.resolved());
    }

    private int normalizedHash() {
        Integer hash = normalizedHash;
        if (hash == null) {
            hash = parsed.normalized().hashCode();
            normalizedHash = hash;
        }
        return hash;
    }

    private int resolvedHash() {
        Integer hash = resolvedHash;
        if (hash == null) {
            hash = parsed.resolved().map(text -> text.hashCode() << 1 | 1).orElse(0);
            resolvedHash = hash;
        }
        return hash;
    }
}
