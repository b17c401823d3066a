package io.tidemark.registry.internal.store;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.internal.store.VersionIndex.Field;
import io.tidemark.registry.internal.store.VersionIndex.Term;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subjects, levels and modes after some records of the log. Immutable. A query for a missing thing throws. */
public final class RegistryState {
    /** Far from the schema ids, so that a client that confuses the two fails in the smallest test. */
    private static final int GLOBAL_ID_BASE = 100_000;

    private static final Comparator<SchemaVersion> BY_SUBJECT_AND_VERSION =
            Comparator.comparing(SchemaVersion::subject).thenComparingInt(SchemaVersion::version);

    private final Compatibility defaultLevel;

    // Only after() assigns these fields, before it returns the new state.
    private VersionIndex index = VersionIndex.EMPTY;
    private SortedTree<String, Compatibility> levels = new SortedTree<>();
    private SortedTree<String, Mode> modes = new SortedTree<>();
    private SortedTree<String, Integer> lastIdByContext =
            new SortedTree<String, Integer>().with(SubjectName.DEFAULT_CONTEXT, 0);
    private List<String> contexts = List.of(SubjectName.DEFAULT_CONTEXT);
    private int lastGlobalId = GLOBAL_ID_BASE;

    RegistryState(Compatibility defaultLevel) {
        this.defaultLevel = defaultLevel;
    }

    RegistryState after(List<StoreRecord> records) {
        RegistryState next = new RegistryState(defaultLevel);
        next.index = index;
        next.levels = levels;
        next.modes = modes;
        next.lastIdByContext = lastIdByContext;
        next.lastGlobalId = lastGlobalId;
        for (StoreRecord record : records) {
            try {
                next.replay(Json.parse(record.key()), record.value() == null ? null : Json.parse(record.value()));
            } catch (IllegalArgumentException e) {
                throw RegistryError.STORE_FAILED.exception(
                        "The topic of the registry has a record that another program wrote, with the key ["
                                + record.key() + "]",
                        e);
            }
        }
        next.contexts = next.lastIdByContext.from("").map(Map.Entry::getKey).toList();
        return next;
    }

    private void replay(JsonValue key, @Nullable JsonValue value) {
        String subject = key.path("subject").textOr("");
        switch (key.path("keytype").text()) {
            case "SCHEMA" -> replaySchema(subject, key.path("version").intOr(0), value);
            case "CONFIG" ->
                levels = levels.with(
                        subject,
                        value == null
                                ? null
                                : Compatibility.valueOf(
                                        value.path("compatibilityLevel").text()));
            case "MODE" ->
                modes = modes.with(
                        subject,
                        value == null ? null : Mode.valueOf(value.path("mode").text()));
            case "NOOP" -> {}
            default -> throw new IllegalArgumentException("unknown keytype");
        }
    }

    private void replaySchema(String subject, int number, @Nullable JsonValue value) {
        if (value == null) {
            index = index.replacing(subject, number, null);
            return;
        }
        SchemaVersion version = new SchemaVersion(
                subject,
                number,
                value.path("id").intOr(0),
                value.path("globalId").intOr(0),
                schemaOf(value),
                value.path("deleted").text().equals("true"));
        UUID guid = value.path("guid").isAbsent()
                ? version.guid()
                : UUID.fromString(value.path("guid").text());
        index = index.replacing(subject, number, new StoredVersion(version, Contract.of(value), guid));
        String context = SubjectName.of(subject).context();
        lastIdByContext = lastIdByContext.with(
                context, Math.max(version.id(), lastIdByContext.get(context).orElse(version.id())));
        lastGlobalId = Math.max(lastGlobalId, version.globalId());
    }

    private static SchemaSource schemaOf(JsonValue value) {
        SchemaSource schema = SchemaJson.source(value);
        int format = value.path("format").intOr(1);
        if (format > StoreRecord.FORMAT) {
            throw new IllegalArgumentException("it has format " + format + ", which needs a later release of Tidemark");
        }
        // Confluent's registry writes the same records without a global id.
        return format == 1 && value.has("globalId")
                ? new SchemaSource(schema.type(), Formats.repair(schema.type(), schema.text()), schema.references())
                : schema;
    }

    /** Returns a version of this state with its contract and GUID. */
    public StoredVersion stored(SchemaVersion version) {
        return find(version).orElseThrow(() -> new IllegalArgumentException("The version is of another state"));
    }

    boolean has(SchemaVersion version) {
        return find(version).isPresent();
    }

    private Optional<StoredVersion> find(SchemaVersion version) {
        return index.get(version.subject(), version.version())
                .filter(stored -> stored.version().equals(version));
    }

    /** Returns the contract of the latest version, which a new one inherits. */
    Contract latestContract(String subject) {
        List<SchemaVersion> versions = versions(subject, false);
        return versions.isEmpty() ? Contract.NONE : stored(versions.getLast()).contract();
    }

    /** Returns the first version that has a GUID, or else the first whose schema alone has it. */
    public SchemaVersion withGuid(String guid) {
        return first("GUID [" + guid + "]", index.with(termOf(guid)));
    }

    private Term termOf(String guid) {
        Term own = Term.of(Field.GUID, guid);
        return index.with(own).findAny().isPresent() ? own : Term.of(Field.SCHEMA_GUID, guid);
    }

    /** @param text the id as the client has written it */
    public SchemaVersion withGlobalId(int id, String text) {
        return first("global id " + text, index.with(Term.of(Field.GLOBAL_ID, id)));
    }

    /** Returns the version that a record means by an id or a global id. */
    public Optional<SchemaVersion> ofRecord(int id, String usualSubject) {
        return likeliest(usualSubject, Term.of(Field.ID, id), Term.of(Field.GLOBAL_ID, id));
    }

    /** Returns the version that a record means by a GUID. */
    public Optional<SchemaVersion> ofRecord(UUID guid, String usualSubject) {
        return likeliest(usualSubject, termOf(guid.toString()));
    }

    /** Prefers the usual subject of a topic, and then the first context, because several contexts may have an id. */
    private Optional<SchemaVersion> likeliest(String usualSubject, Term... terms) {
        return firstOfContexts(
                        terms, (term, context) -> index.first(term, new SubjectName(context, usualSubject).toString()))
                .or(() -> firstOfContexts(
                        terms,
                        (term, context) -> index.with(term)
                                .filter(new SubjectName(context, "")::isInContext)
                                .findFirst()));
    }

    private Optional<SchemaVersion> firstOfContexts(
            Term[] terms, BiFunction<Term, String, Optional<SchemaVersion>> search) {
        List<SchemaVersion> found = new ArrayList<>();
        for (String context : contexts) {
            for (Term term : terms) {
                search.apply(term, context).ifPresent(found::add);
            }
            if (!found.isEmpty()) {
                return Optional.of(Collections.min(found, BY_SUBJECT_AND_VERSION));
            }
        }
        return Optional.empty();
    }

    /** Returns the versions that have a schema, also deleted ones. */
    Stream<SchemaVersion> withSchema(SchemaSource schema) {
        return index.with(Term.of(Field.SCHEMA_GUID, new SchemaVersion("", 0, 0, 0, schema, false).guid()))
                .filter(version -> version.schema().equals(schema));
    }

    /** Returns the versions of all subjects, ordered by subject and version. */
    public Stream<SchemaVersion> all(boolean withDeleted) {
        return visible(index.with(Term.ANY), withDeleted);
    }

    private static Stream<SchemaVersion> visible(Stream<SchemaVersion> versions, boolean withDeleted) {
        return versions.filter(version -> withDeleted || !version.isDeleted());
    }

    /** Returns true if a subject has a version that is not deleted. */
    public boolean hasSubject(String subject) {
        return visible(index.ofSubject(subject), false).findAny().isPresent();
    }

    public List<String> subjects(boolean withDeleted) {
        return all(withDeleted).map(SchemaVersion::subject).distinct().toList();
    }

    public List<String> contexts() {
        return contexts;
    }

    /** Returns the versions of a subject, the oldest first; none if it does not exist. */
    public List<SchemaVersion> versions(String subject, boolean withDeleted) {
        return visible(index.ofSubject(subject), withDeleted).toList();
    }

    public List<SchemaVersion> existingVersions(String subject, boolean withDeleted) {
        List<SchemaVersion> versions = versions(subject, withDeleted);
        if (versions.isEmpty()) {
            throw RegistryError.SUBJECT_NOT_FOUND.exception("Subject [" + subject + "] does not exist. "
                    + new KnownNames("subjects", subjects(false)).insteadOf(subject));
        }
        return versions;
    }

    /** @param number a version, or {@link SchemaReference#LATEST} */
    public SchemaVersion version(String subject, int number, boolean withDeleted) {
        List<SchemaVersion> versions = existingVersions(subject, withDeleted);
        return versions.stream()
                .filter(version -> number == SchemaReference.LATEST || version.version() == number)
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> RegistryError.VERSION_NOT_FOUND.exception(
                        "Subject [" + subject + "] has no version [" + number + "]; it has "
                                + versions.stream().map(SchemaVersion::version).toList()));
    }

    /**
     * Returns the versions with an id in the context of a subject, also deleted ones. If the default context does not
     * have the id, subjects with the same name in other contexts are searched.
     */
    public Stream<SchemaVersion> usesOfId(int id, SubjectName subject) {
        return hasId(id, subject) ? inContext(id, subject) : Stream.of(withId(id, subject));
    }

    /** Returns the first of {@link #usesOfId}. */
    public SchemaVersion withId(int id, SubjectName subject) {
        return inContext(id, subject)
                .findFirst()
                .orElseGet(() -> first(
                        "id [" + id + "]",
                        index.with(Term.of(Field.ID, id))
                                .filter(version ->
                                        SubjectName.of(version.subject()).name().equals(subject.toString()))));
    }

    /** Returns true if the context of a subject has a version with the id. */
    boolean hasId(int id, SubjectName subject) {
        return inContext(id, subject).findAny().isPresent();
    }

    private Stream<SchemaVersion> inContext(int id, SubjectName subject) {
        return index.with(Term.of(Field.ID, id)).filter(subject::isInContext);
    }

    /** @param wanted describes the versions for the message of the error */
    private static SchemaVersion first(String wanted, Stream<SchemaVersion> versions) {
        return versions.findFirst()
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("No schema has the " + wanted));
    }

    public List<SchemaVersion> referencing(SchemaVersion target, boolean withDeleted) {
        return visible(index.with(Term.referenceTo(target.subject(), target.version())), withDeleted)
                .toList();
    }

    public boolean hasOwnLevel(String subject) {
        return levels.get(subject).isPresent();
    }

    public Compatibility level(String subject) {
        return levels.get(subject)
                .or(() -> levels.get(SubjectName.of(subject).parent()))
                .orElse(defaultLevel);
    }

    public boolean hasOwnMode(String subject) {
        return modes.get(subject).isPresent();
    }

    public Mode mode(String subject) {
        Mode ofContext = modes.get(SubjectName.of(subject).parent()).orElse(Mode.READWRITE);
        return ofContext == Mode.READONLY_OVERRIDE
                ? ofContext
                : modes.get(subject).orElse(ofContext);
    }

    void requireWritable(String subject) {
        Mode mode = mode(subject);
        if (mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE) {
            throw RegistryError.NOT_PERMITTED.exception(
                    "Subject [" + subject + "] cannot be changed in mode " + mode + "; set the mode READWRITE");
        }
    }

    int nextId(SubjectName subject) {
        return Math.incrementExact(lastIdByContext.get(subject.context()).orElse(0));
    }

    int nextGlobalId() {
        return lastGlobalId + 1;
    }
}
