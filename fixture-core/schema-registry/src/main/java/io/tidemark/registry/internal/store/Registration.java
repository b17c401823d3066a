package io.tidemark.registry.internal.store;

import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.schema.RegistryError;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of a request to register a schema, and the decision on it.
 *
 * @param normalize true if a schema in another notation counts as the same
 * @param id the id in mode IMPORT; negative for none
 * @param version the version that the schema must get; less than 1 for the next
 * @param isForced true to skip the check of compatibility
 * @param contract null if the client knows no contracts: a version with any contract then counts as the same
 * @param propagatesTags true to add the inline tags of the latest version
 */
public record Registration(
        boolean normalize,
        int id,
        int version,
        boolean isForced,
        @Nullable Contract contract,
        boolean propagatesTags) {
    public static final Registration PLAIN = new Registration(false, -1, 0, false, null, false);
    public static final Registration FORCED = new Registration(false, -1, 0, true, null, false);

    /** Returns the schema that the request stands for. */
    Candidate candidate(RegistryState state, ParsedSchemas schemas, String subject, SchemaSource schema) {
        Optional<SchemaVersion> latest =
                state.versions(subject, false).stream().filter(any -> id < 0).reduce((older, newer) -> newer);
        boolean changesOnlyContract = schema.text().isBlank() && contract != null && !contract.equals(Contract.NONE);
        Candidate candidate = schemas.candidate(
                state,
                subject,
                changesOnlyContract ? latest.map(SchemaVersion::schema).orElse(schema) : schema);
        if (propagatesTags && latest.isPresent()) {
            candidate = schemas.rewritten(
                    state,
                    candidate,
                    Formats.withTags(candidate.schema().type(), candidate.parsed(), schemas.of(state, latest.get())));
        }
        return normalize && id < 0
                ? schemas.rewritten(state, candidate, candidate.parsed().canonicalForNormalizing())
                : candidate;
    }

    /**
     * Returns the version that the subject already has, or the one to add.
     *
     * @param checksDefaults true to refuse a new schema with an invalid default
     */
    StoredVersion decide(RegistryState state, Candidate candidate, boolean checksDefaults) {
        String subject = candidate.subject();
        List<SchemaVersion> versions = state.versions(subject, false);
        Contract wanted = Objects.requireNonNullElse(contract, Contract.NONE)
                .inheriting(id < 0 ? state.latestContract(subject) : Contract.NONE);
        Optional<SchemaVersion> existing = candidate
                .registeredIn(
                        versions,
                        normalize,
                        old -> contract == null
                                || wanted.finds(state.stored(old).contract()))
                .filter(same -> (id < 0 || id == same.id()) && (version < 1 || version == same.version()));
        if (existing.isPresent()) {
            return state.stored(existing.get());
        }
        requirePermitted(state, subject);
        if (checksDefaults && id < 0) {
            Formats.withValidDefaults(candidate.schema().type(), candidate.parsed());
        }
        List<String> violations =
                isForced || id >= 0 ? List.of() : candidate.violations(state.level(subject), versions);
        if (!violations.isEmpty()) {
            throw RegistryError.INCOMPATIBLE.exception("The schema is incompatible with subject [" + subject
                    + "] at level " + state.level(subject) + ": " + String.join("; ", violations));
        }
        SubjectName name = SubjectName.of(subject);
        int number = newVersion(state, subject);
        Contract numbered = id < 0 ? wanted.numbered(number) : wanted;
        // The normalized forms have no index, because a start would have to parse every stored schema for it.
        Optional<SchemaVersion> same = (normalize ? state.all(true) : state.withSchema(candidate.schema()))
                .filter(other -> name.isInContext(other)
                        && candidate.isSame(other, normalize)
                        && numbered.isSameAs(state.stored(other).contract()))
                .findFirst();
        SchemaVersion added = new SchemaVersion(
                subject,
                number,
                same.map(this::sharedId).orElseGet(() -> newId(state, name)),
                state.nextGlobalId(),
                same.map(SchemaVersion::schema).orElse(candidate.schema()),
                false);
        return same.map(state::stored)
                .map(other -> new StoredVersion(added, other.contract(), other.guid()))
                .orElseGet(() -> StoredVersion.of(added, numbered));
    }

    private void requirePermitted(RegistryState state, String subject) {
        String name = SubjectName.of(subject).name();
        if (List.of("", "__GLOBAL", "__EMPTY").contains(name) || subject.chars().anyMatch(Character::isISOControl)) {
            throw RegistryError.INVALID_SUBJECT.exception(
                    "Subject [" + subject + "] is empty, reserved, or has a control character");
        }
        state.requireWritable(subject);
        if ((state.mode(subject) == Mode.IMPORT) != (id >= 0)) {
            throw RegistryError.NOT_PERMITTED.exception("Subject [" + subject + "] is in mode " + state.mode(subject)
                    + "; a request has an id in mode IMPORT, and only there");
        }
    }

    private int sharedId(SchemaVersion same) {
        if (id >= 0 && id != same.id()) {
            throw RegistryError.ID_MISMATCH.exception(
                    "The schema cannot get id [" + id + "]; it is registered as " + same);
        }
        return same.id();
    }

    private int newId(RegistryState state, SubjectName subject) {
        if (state.hasId(id, subject)) {
            throw RegistryError.NOT_PERMITTED.exception("Id [" + id + "] belongs to another schema");
        }
        return id < 0 ? state.nextId(subject) : id;
    }

    private int newVersion(RegistryState state, String subject) {
        List<Integer> taken = state.versions(subject, true).stream()
                .map(SchemaVersion::version)
                .toList();
        int next = taken.isEmpty() ? 1 : Math.incrementExact(Collections.max(taken));
        if (version >= 1 && (id < 0 ? version != next : taken.contains(version))) {
            throw RegistryError.INVALID_SCHEMA.exception("The schema cannot be version [" + version + "] of subject ["
                    + subject + "]; the next one is " + next);
        }
        return version < 1 ? next : version;
    }
}
