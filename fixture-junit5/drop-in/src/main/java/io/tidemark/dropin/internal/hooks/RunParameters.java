package io.tidemark.dropin.internal.hooks;

import io.tidemark.dropin.internal.fixtures.Refusal;
import io.tidemark.junit5.internal.runners.ExportedParameters;
import io.tidemark.settings.BackendType;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Brings the parameters of a run of Jupiter to the fixtures, also if no session of the launcher exports them. */
@SuppressWarnings("deprecation") // Before 5.13, JUnit closes no other values.
final class RunParameters implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final ExportedParameters exported = new ExportedParameters();

    private RunParameters(ExtensionContext run) {
        exported.export(
                List.of(Refusal.PROPERTY, BackendType.PROPERTY, "tidemark.departures"), run::getConfigurationParameter);
    }

    static void exportFrom(ExtensionContext run) {
        run.getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(RunParameters.class, key -> new RunParameters(run));
    }

    @Override
    public void close() {
        exported.close();
    }
}
