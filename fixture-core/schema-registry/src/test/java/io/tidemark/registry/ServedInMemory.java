package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** Gives each test a registry that it reaches over HTTP, with a log in memory. */
@Timeout(60)
abstract class ServedInMemory {
    final MemoryLog log = new MemoryLog();
    final SchemaStore store = new SchemaStore(log, Compatibility.BACKWARD, true);
    private final RegistryServer server = MemoryLog.serve(store);
    final Rest rest = new Rest(server.url());

    @AfterEach
    void logHasTheWholeState() {
        server.close();
        List<?> before = store.state().all(true).map(store.state()::stored).toList();
        store.load();
        assertThat(store.state().all(true).map(store.state()::stored).toList()).isEqualTo(before);
    }

    /** Registers a schema, and checks that its served text finds it and is compatible with it in both directions. */
    String registerAndServe(String subject, SchemaSource schema) {
        int id = rest.register(subject, schema).id();
        SchemaSource served = new SchemaSource(schema.type(), rest.schemaOf(subject), schema.references());
        for (SchemaSource same : List.of(schema, served)) {
            assertThat(rest.send("POST /subjects/" + subject, same).id()).isEqualTo(id);
            assertThat(new SubjectHandle(store, subject).violations(same, Compatibility.FULL))
                    .isEmpty();
        }
        return served.text();
    }
}
