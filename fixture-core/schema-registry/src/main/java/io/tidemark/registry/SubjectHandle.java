package io.tidemark.registry;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaReference;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import java.util.List;
import org.assertj.core.api.AssertProvider;

/**
 * A subject of the registry. Each call uses the current state, and throws a {@code RegistryException} where the REST
 * API answers with an error. AssertJ's {@code assertThat} returns a {@link SubjectAssert} for it.
 *
 * <pre>{@code
 * int id = registry.subject("orders-value").register(SchemaSource.file("order.avsc")).id();
 * }</pre>
 */
@ApiStatus.Stable
public final class SubjectHandle implements AssertProvider<SubjectAssert> {
    private final SchemaStore store;
    private final String name;

    SubjectHandle(SchemaStore store, String name) {
        this.store = store;
        this.name = name;
    }

    /** Adds a version if the level allows it, or returns the one that already has this schema. */
    public SchemaVersion register(SchemaSource schema) {
        return store.register(name, schema, Registration.PLAIN).version();
    }

    /** Returns the versions that are not deleted, the oldest first; none if the subject does not exist. */
    public List<SchemaVersion> versions() {
        return store.state().versions(name, false);
    }

    /** Returns the latest version. The subject must exist. */
    public SchemaVersion latest() {
        return store.state().version(name, SchemaReference.LATEST, false);
    }

    /** Returns the level of the subject: its own, or the inherited one. */
    public Compatibility compatibility() {
        return store.state().level(name);
    }

    /** Sets the level for new versions. */
    public void compatibility(Compatibility level) {
        store.setLevel(name, level);
    }

    /** Returns a sentence for each reason why a level would refuse a schema. The subject must exist, and is not changed. */
    public List<String> violations(SchemaSource schema, Compatibility level) {
        return store.newCandidate(name, schema, false)
                .violations(level, store.state().existingVersions(name, false));
    }

    boolean isLatest(SchemaSource schema) {
        return store.candidate(name, schema).findIn(List.of(latest()), true).isPresent();
    }

    List<String> allSubjects() {
        return store.state().subjects(false);
    }

    @Override
    public SubjectAssert assertThat() {
        return new SubjectAssert(this);
    }

    @Override
    public String toString() {
        return "subject [" + name + "]";
    }
}
