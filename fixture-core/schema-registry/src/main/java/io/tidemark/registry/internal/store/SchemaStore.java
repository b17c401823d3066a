package io.tidemark.registry.internal.store;

import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.ParsedSchema;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Changes the state of the registry. A refused or failed change throws a {@code RegistryException}. Thread-safe. */
public final class SchemaStore {
    private final StoreLog log;
    private final RegistryState empty;
    private final ParsedSchemas schemas = new ParsedSchemas();
    private final boolean checksDefaults;
    private volatile RegistryState state;

    /** True if the log may have a record that the state does not. */
    private boolean isInDoubt;

    /** @param checksDefaults false to refuse an invalid default only if the client asks for normalization */
    public SchemaStore(StoreLog log, Compatibility defaultLevel, boolean checksDefaults) {
        this.checksDefaults = checksDefaults;
        this.log = log;
        this.empty = new RegistryState(defaultLevel);
        this.state = empty;
    }

    public RegistryState state() {
        return state;
    }

    public ParsedSchema parsed(SchemaVersion version) {
        return schemas.of(state, version);
    }

    public Candidate candidate(String subject, SchemaSource schema) {
        return schemas.candidate(state, subject, schema);
    }

    /** Returns a schema whose compatibility is to be checked. Like a new version, it must have valid defaults. */
    public Candidate newCandidate(String subject, SchemaSource schema, boolean normalize) {
        Candidate candidate = candidate(subject, schema);
        if (checksDefaults || normalize) {
            Formats.withValidDefaults(schema.type(), candidate.parsed());
        }
        return candidate;
    }

    /** Finds a schema with the given contract, or else with the one that a registration would inherit. */
    public StoredVersion lookUp(
            String subject, SchemaSource schema, Contract contract, boolean normalize, boolean withDeleted) {
        RegistryState seen = state;
        List<SchemaVersion> versions = seen.existingVersions(subject, withDeleted);
        Candidate sent = schemas.candidate(seen, subject, schema);
        Candidate candidate =
                normalize ? schemas.rewritten(seen, sent, sent.parsed().canonicalForNormalizing()) : sent;
        for (Contract wanted : List.of(contract, contract.inheriting(seen.latestContract(subject)))) {
            Optional<SchemaVersion> found = candidate.findIn(
                    versions,
                    normalize,
                    version -> wanted.finds(seen.stored(version).contract()));
            if (found.isPresent()) {
                return seen.stored(found.get());
            }
        }
        boolean hasOtherContract = candidate.findIn(versions, normalize).isPresent();
        throw RegistryError.SCHEMA_NOT_FOUND.exception("No version of subject [" + subject + "] has this schema"
                + (hasOtherContract ? " with this metadata and rule set" : ""));
    }

    /** Replaces the state with that in the log. */
    public synchronized void load() {
        // When this record is committed, so are all before it, even if the leader is new.
        log.append(StoreRecord.NOOP);
        state = empty.after(log.read());
        schemas.clear();
        isInDoubt = false;
    }

    /** Finds out whether a write that has failed is in the log. Otherwise its id could be given to another schema. */
    private void catchUp() {
        if (isInDoubt) {
            load();
        }
    }

    /** Returns the new version, or the one that has this schema. The latter does not need the log. */
    public StoredVersion register(String subject, SchemaSource schema, Registration registration) {
        RegistryState seen = state;
        StoredVersion stored = decide(seen, subject, schema, registration);
        if (seen.has(stored.version())) {
            return stored;
        }
        synchronized (this) {
            catchUp();
            return add(state == seen ? stored : decide(state, subject, schema, registration));
        }
    }

    private StoredVersion decide(RegistryState seen, String subject, SchemaSource schema, Registration registration) {
        return registration.decide(
                seen,
                registration.candidate(seen, schemas, subject, schema),
                checksDefaults || registration.normalize());
    }

    private StoredVersion add(StoredVersion added) {
        List<SchemaVersion> before = state.versions(added.version().subject(), true);
        if (!state.has(added.version())) {
            write(StoreRecord.schema(added, false));
            before.stream()
                    .filter(old -> old.isDeleted()
                            && old.id() == added.version().id()
                            && state.referencing(old, true).isEmpty())
                    .forEach(old -> write(StoreRecord.tombstone(old)));
        }
        return added;
    }

    /** Returns the numbers of the deleted versions. */
    public synchronized List<Integer> deleteSubject(String subject, boolean isPermanent) {
        catchUp();
        List<SchemaVersion> all = state.existingVersions(subject, true);
        List<SchemaVersion> live = state.versions(subject, false);
        if (isPermanent != live.isEmpty()) {
            throw (isPermanent ? RegistryError.SUBJECT_NOT_SOFT_DELETED : RegistryError.SUBJECT_SOFT_DELETED)
                    .exception(wrongOrder("subject [" + subject + "]", isPermanent));
        }
        return delete(subject, isPermanent ? all : live, isPermanent);
    }

    /** Returns the number of the deleted version. */
    public synchronized int deleteVersion(String subject, int number, boolean isPermanent) {
        catchUp();
        SchemaVersion version = state.version(subject, number, isPermanent || number != SchemaReference.LATEST);
        if (isPermanent != version.isDeleted()) {
            throw (isPermanent ? RegistryError.VERSION_NOT_SOFT_DELETED : RegistryError.VERSION_SOFT_DELETED)
                    .exception(wrongOrder(version.toString(), isPermanent));
        }
        return delete(subject, List.of(version), isPermanent).getFirst();
    }

    private static String wrongOrder(String target, boolean isPermanent) {
        return "Cannot delete " + target
                + (isPermanent
                        ? " permanently: delete it without permanent=true first"
                        : " again: it is soft-deleted, and permanent=true removes it");
    }

    private List<Integer> delete(String subject, List<SchemaVersion> versions, boolean isPermanent) {
        state.requireWritable(subject);
        for (SchemaVersion version : versions) {
            List<SchemaVersion> users = state.referencing(version, isPermanent);
            if (!users.isEmpty()) {
                throw RegistryError.STILL_REFERENCED.exception(
                        "Cannot delete " + version + ": first delete the schemas that reference it, " + users);
            }
        }
        versions.forEach(version ->
                write(isPermanent ? StoreRecord.tombstone(version) : StoreRecord.schema(state.stored(version), true)));
        if (!isPermanent && !state.hasSubject(subject)) {
            write(StoreRecord.level(subject, null));
            write(StoreRecord.mode(subject, null));
        }
        return versions.stream().map(SchemaVersion::version).toList();
    }

    /** @param level null to inherit it */
    public synchronized void setLevel(String subject, @Nullable Compatibility level) {
        catchUp();
        state.requireWritable(subject);
        write(StoreRecord.level(subject, level));
    }

    /** @param mode null to inherit it */
    public synchronized void setMode(String subject, @Nullable Mode mode, boolean isForced) {
        catchUp();
        if (mode == Mode.IMPORT && state.mode(subject) != Mode.IMPORT && !isForced && hasSchemas(subject)) {
            throw RegistryError.NOT_PERMITTED.exception(
                    "Cannot set mode IMPORT where schemas exist: delete them, or add force=true");
        }
        write(StoreRecord.mode(subject, mode));
    }

    private boolean hasSchemas(String subjectOrContext) {
        return state.all(false)
                .map(SchemaVersion::subject)
                .anyMatch(other -> other.equals(subjectOrContext)
                        || SubjectName.of(other).parent().equals(subjectOrContext));
    }

    private void write(StoreRecord record) {
        isInDoubt = true;
        log.append(record);
        state = state.after(List.of(record));
        isInDoubt = false;
    }
}
