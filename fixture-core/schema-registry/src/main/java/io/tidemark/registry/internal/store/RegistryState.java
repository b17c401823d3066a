package io.tidemark.registry.internal.store;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.Json;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subjects, levels and modes after some records of the log. Immutable. A query for a missing thing throws. */
public final class RegistryState {
    /** Far from the schema ids, so that a client that confuses the two fails in the smallest test. */
    private static final int GLOBAL_ID_BASE = 100_000;

    private final SortedMap<String, SortedMap<Integer, SchemaVersion>> subjects = new TreeMap<>();
    private final Map<SchemaVersion, StoredVersion> stored = new HashMap<>();
    private final Map<String, Compatibility> levels = new HashMap<>();
    private final Map<String, Mode> modes = new HashMap<>();
    private final SortedMap<String, Integer> lastIdByContext = new TreeMap<>(Map.of(SubjectName.DEFAULT_CONTEXT, 0));
    private final Compatibility defaultLevel;
    private int lastGlobalId = GLOBAL_ID_BASE;

    RegistryState(Compatibility defaultLevel) {
        this.defaultLevel = defaultLevel;
    }

    RegistryState after(List<StoreRecord> records) {
        RegistryState next = new RegistryState(defaultLevel);
        subjects.forEach((subject, versions) -> next.subjects.put(subject, new TreeMap<>(versions)));
        next.stored.putAll(stored);
        next.levels.putAll(levels);
        next.modes.putAll(modes);
        next.lastIdByContext.putAll(lastIdByContext);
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
        return next;
    }

    private void replay(JsonValue key, @Nullable JsonValue value) {
        String subject = key.path("subject").textOr("");
        switch (key.path("keytype").text()) {
            case "SCHEMA" -> replaySchema(subject, key.path("version").intOr(0), value);
            case "CONFIG" ->
                levels.compute(
                        subject,
                        (name, old) -> value == null
                                ? null
                                : Compatibility.valueOf(
                                        value.path("compatibilityLevel").text()));
            case "MODE" ->
                modes.compute(
                        subject,
                        (name, old) -> value == null
                                ? null
                                : Mode.valueOf(value.path("mode").text()));
            case "NOOP" -> {}
            default -> throw new IllegalArgumentException("unknown keytype");
        }
    }

    private void replaySchema(String subject, int number, @Nullable JsonValue value) {
        SortedMap<Integer, SchemaVersion> versions = subjects.computeIfAbsent(subject, name -> new TreeMap<>());
        stored.remove(versions.remove(number));
        if (value == null) {
            return;
        }
        SchemaVersion version = new SchemaVersion(
                subject,
                number,
                value.path("id").intOr(0),
                value.path("globalId").intOr(0),
                schemaOf(value),
                value.path("deleted").text().equals("true"));
        versions.put(number, version);
        UUID guid = value.path("guid").isAbsent()
                ? version.guid()
                : UUID.fromString(value.path("guid").text());
        stored.put(version, new StoredVersion(version, Contract.of(value), guid));
        lastIdByContext.merge(SubjectName.of(subject).context(), version.id(), Math::max);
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
        return Objects.requireNonNull(stored.get(version), "the version is of another state");
    }

    /** Returns the contract of the latest version, which a new one inherits. */
    Contract latestContract(String subject) {
        List<SchemaVersion> versions = versions(subject, false);
        return versions.isEmpty()
                ? Contract.NONE
                : stored(versions.get(versions.size() - 1)).contract();
    }

    /** Returns the versions that have a GUID, or else those whose schema alone has it. */
    public List<SchemaVersion> withGuid(String guid) {
        List<SchemaVersion> found = all(true)
                .filter(version -> stored(version).guid().toString().equals(guid))
                .toList();
        return found.isEmpty()
                ? all(true)
                        .filter(version -> version.guid().toString().equals(guid))
                        .toList()
                : found;
    }

    /** Returns the versions of all subjects, ordered by subject and version. */
    public Stream<SchemaVersion> all(boolean withDeleted) {
        return subjects.keySet().stream().flatMap(subject -> versions(subject, withDeleted).stream());
    }

    public List<String> subjects(boolean withDeleted) {
        return all(withDeleted).map(SchemaVersion::subject).distinct().toList();
    }

    public List<String> contexts() {
        return List.copyOf(lastIdByContext.keySet());
    }

    /** Returns the versions of a subject, the oldest first; none if it does not exist. */
    public List<SchemaVersion> versions(String subject, boolean withDeleted) {
        return subjects.getOrDefault(subject, Collections.emptySortedMap()).values().stream()
                .filter(version -> withDeleted || !version.isDeleted())
                .toList();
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
    public List<SchemaVersion> withId(int id, SubjectName subject) {
        List<SchemaVersion> found = all(true)
                .filter(version -> version.id() == id && subject.isInContext(version))
                .toList();
        return found.isEmpty()
                ? List.of(first(
                        "id [" + id + "]",
                        version -> version.id() == id
                                && SubjectName.of(version.subject()).name().equals(subject.toString())))
                : found;
    }

    /** @param wanted describes the condition for the message of the error */
    public SchemaVersion first(String wanted, Predicate<SchemaVersion> condition) {
        return all(true)
                .filter(condition)
                .findFirst()
                .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.exception("No schema has the " + wanted));
    }

    public List<SchemaVersion> referencing(SchemaVersion target, boolean withDeleted) {
        return all(withDeleted)
                .filter(version -> version.schema().references().stream()
                        .anyMatch(reference -> reference.version() == target.version()
                                && SubjectName.of(version.subject())
                                        .resolve(reference)
                                        .equals(target.subject())))
                .toList();
    }

    public boolean hasOwnLevel(String subject) {
        return levels.containsKey(subject);
    }

    public Compatibility level(String subject) {
        return levels.getOrDefault(
                subject, levels.getOrDefault(SubjectName.of(subject).parent(), defaultLevel));
    }

    public boolean hasOwnMode(String subject) {
        return modes.containsKey(subject);
    }

    public Mode mode(String subject) {
        Mode ofContext = modes.getOrDefault(SubjectName.of(subject).parent(), Mode.READWRITE);
        return ofContext == Mode.READONLY_OVERRIDE ? ofContext : modes.getOrDefault(subject, ofContext);
    }

    void requireWritable(String subject) {
        Mode mode = mode(subject);
        if (mode == Mode.READONLY || mode == Mode.READONLY_OVERRIDE) {
            throw RegistryError.NOT_PERMITTED.exception(
                    "Subject [" + subject + "] cannot be changed in mode " + mode + "; set the mode READWRITE");
        }
    }

    int nextId(SubjectName subject) {
        return Math.incrementExact(lastIdByContext.getOrDefault(subject.context(), 0));
    }

    int nextGlobalId() {
        return lastGlobalId + 1;
    }
}
