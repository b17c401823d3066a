package io.tidemark.registry.store;

import io.tidemark.registry.format.Formats;
import io.tidemark.registry.format.ParsedSchema;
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
    private final Map<SchemaVersion, ParsedSchema> cache = new ConcurrentHashMap<>();

    ParsedSchema of(RegistryState state, SchemaVersion version) {
        ParsedSchema parsed = cache.get(version);
        if (parsed == null) {
            parsed = candidate(state, version.subject(), version.schema()).parsed();
            cache.put(version, parsed);
        }
        return parsed;
    }

    Candidate candidate(RegistryState state, String subject, SchemaSource source) {
        if (source.text().isBlank()) {
            throw RegistryError.INVALID_SCHEMA.exception(
                    "The schema for subject [" + subject + "] is empty; send its text as a string");
        }
        Map<String, ParsedSchema> referenced = new LinkedHashMap<>();
        List<SchemaReference> references = new ArrayList<>();
        for (SchemaReference reference : source.references()) {
            SchemaVersion target = target(state, subject, reference);
            if (target.schema().type() != source.type()) {
                throw RegistryError.INVALID_SCHEMA.exception(
                        "A schema of type " + source.type() + " cannot reference " + target);
            }
            referenced.put(reference.name(), of(state, target));
            references.add(new SchemaReference(reference.name(), reference.subject(), target.version()));
        }
        ParsedSchema parsed = Formats.parse(source.type(), source.text(), referenced);
        return new Candidate(
                subject,
                new SchemaSource(source.type(), parsed.canonical(), references),
                parsed,
                version -> of(state, version));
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
