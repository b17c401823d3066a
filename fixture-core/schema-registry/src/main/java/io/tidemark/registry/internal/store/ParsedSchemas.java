package io.tidemark.registry.internal.store;

import io.tidemark.broker.text.UserText;
import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.ParsedSchema;
import io.tidemark.registry.internal.format.SchemaLimits;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.RegistryException;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Parses schemas with their references, and keeps the results for registered ones. Thread-safe. */
final class ParsedSchemas {
    private final Map<SchemaVersion, Parsed> cache = new ConcurrentHashMap<>();

    /** @param depth the length of the longest chain of references */
    private record Parsed(HashedSchema schema, List<SchemaReference> references, int depth) {}

    ParsedSchema of(RegistryState state, SchemaVersion version) {
        return stored(state, version).schema().parsed();
    }

    private Parsed stored(RegistryState state, SchemaVersion version) {
        Parsed parsed = cache.get(version);
        if (parsed == null) {
            try {
                parsed = parse(state, version.subject(), version.schema(), true);
            } catch (RegistryException e) {
                throw e.error().exception("Cannot read the stored " + version + "; correct the cause or delete it", e);
            }
            cache.put(version, parsed);
        }
        return parsed;
    }

    Candidate candidate(RegistryState state, String subject, SchemaSource source) {
        SchemaLimits.require(source.text().length(), SchemaLimits.MAX_BYTES, "characters in a schema");
        SchemaLimits.require(source.references().size(), SchemaLimits.MAX_REFERENCES, "references in a schema");
        String text = UserText.clean(source.text());
        if (text.isBlank()) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The schema for subject [" + subject + "] is empty; send its text as a string");
        }
        Parsed parsed = parse(state, subject, new SchemaSource(source.type(), text, source.references()), false);
        SchemaLimits.require(parsed.depth(), SchemaLimits.MAX_REFERENCE_DEPTH, "levels of references");
        return new Candidate(
                subject,
                new SchemaSource(source.type(), parsed.schema().parsed().canonical(), parsed.references()),
                parsed.schema(),
                version -> stored(state, version).schema());
    }

    /** Returns a candidate with another text and the same references. */
    Candidate rewritten(RegistryState state, Candidate candidate, String text) {
        SchemaSource schema = candidate.schema();
        return text.equals(schema.text())
                ? candidate
                : candidate(state, candidate.subject(), new SchemaSource(schema.type(), text, schema.references()));
    }

    private Parsed parse(RegistryState state, String subject, SchemaSource source, boolean isStored) {
        Map<String, ParsedSchema> referenced = new LinkedHashMap<>();
        List<SchemaReference> references = new ArrayList<>();
        int depth = 0;
        for (SchemaReference reference : source.references()) {
            SchemaVersion target = target(state, subject, reference);
            if (target.schema().type() != source.type()) {
                throw RegistryError.INVALID_SCHEMA.exception(
                        "A schema of type " + source.type() + " cannot reference " + target);
            }
            Parsed parsed = stored(state, target);
            depth = Math.max(depth, parsed.depth() + 1);
            referenced.put(reference.name(), parsed.schema().parsed());
            references.add(new SchemaReference(reference.name(), reference.subject(), target.version()));
        }
        ParsedSchema parsed = isStored
                ? Formats.parseStored(source.type(), source.text(), referenced)
                : Formats.parse(source.type(), source.text(), referenced);
        return new Parsed(new HashedSchema(parsed), references, depth);
    }

    private static SchemaVersion target(RegistryState state, String subject, SchemaReference reference) {
        try {
            return state.version(
                    SubjectName.of(subject).resolve(reference),
                    reference.version(),
                    reference.version() != SchemaReference.LATEST);
        } catch (RegistryException e) {
            throw RegistryError.INVALID_SCHEMA.exception("Reference [" + reference.name() + "] cannot be resolved", e);
        }
    }

    void clear() {
        cache.clear();
    }
}
