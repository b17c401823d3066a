package io.tidemark.registry.internal.store;

import io.tidemark.registry.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All versions of the registry, also deleted ones, under each term by which clients look for them. Immutable. Results are
 * ordered by subject and version.
 */
final class VersionIndex {
    static final VersionIndex EMPTY = new VersionIndex(new SortedTree<>());

    private final SortedTree<Key, StoredVersion> entries;

    enum Field {
        NONE,
        ID,
        GLOBAL_ID,
        GUID,
        /** The GUID of the schema without its contract, which equal schemas share. */
        SCHEMA_GUID,
        REFERENCE
    }

    record Term(Field field, String value) {
        /** Every version has this term. */
        static final Term ANY = new Term(Field.NONE, "");

        static Term of(Field field, Object value) {
            return new Term(field, value.toString());
        }

        static Term referenceTo(String subject, int version) {
            return new Term(Field.REFERENCE, version + " " + subject);
        }
    }

    private record Key(Term term, String subject, int version) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int order = term.field.compareTo(other.term.field);
            order = order != 0 ? order : term.value.compareTo(other.term.value);
            order = order != 0 ? order : subject.compareTo(other.subject);
            return order != 0 ? order : Integer.compare(version, other.version);
        }
    }

    private VersionIndex(SortedTree<Key, StoredVersion> entries) {
        this.entries = entries;
    }

    Optional<StoredVersion> get(String subject, int number) {
        return entries.get(new Key(Term.ANY, subject, number));
    }

    Stream<SchemaVersion> with(Term term) {
        return from(term, "").map(entry -> entry.getValue().version());
    }

    Stream<SchemaVersion> ofSubject(String subject) {
        return from(Term.ANY, subject)
                .takeWhile(entry -> entry.getKey().subject.equals(subject))
                .map(entry -> entry.getValue().version());
    }

    /** Returns the oldest version of a subject that has a term. */
    Optional<SchemaVersion> first(Term term, String subject) {
        return entries.ceiling(new Key(term, subject, Integer.MIN_VALUE))
                .filter(entry -> entry.getKey().term.equals(term)
                        && entry.getKey().subject.equals(subject))
                .map(entry -> entry.getValue().version());
    }

    private Stream<Map.Entry<Key, StoredVersion>> from(Term term, String subject) {
        return entries.from(new Key(term, subject, Integer.MIN_VALUE))
                .takeWhile(entry -> entry.getKey().term.equals(term));
    }

    /** @param stored null to remove the version */
    VersionIndex replacing(String subject, int number, @Nullable StoredVersion stored) {
        SortedTree<Key, StoredVersion> changed = entries;
        for (Term term : get(subject, number).map(VersionIndex::termsOf).orElse(List.of())) {
            changed = changed.with(new Key(term, subject, number), null);
        }
        for (Term term : stored == null ? List.<Term>of() : termsOf(stored)) {
            changed = changed.with(new Key(term, subject, number), stored);
        }
        return new VersionIndex(changed);
    }

    private static List<Term> termsOf(StoredVersion stored) {
        SchemaVersion version = stored.version();
        List<Term> terms = new ArrayList<>(List.of(
                Term.ANY,
                Term.of(Field.ID, version.id()),
                Term.of(Field.GLOBAL_ID, version.globalId()),
                Term.of(Field.GUID, stored.guid()),
                Term.of(Field.SCHEMA_GUID, version.guid())));
        SubjectName name = SubjectName.of(version.subject());
        version.schema()
                .references()
                .forEach(reference -> terms.add(Term.referenceTo(name.resolve(reference), reference.version())));
        return terms;
    }
}
