package io.tidemark.junit5.internal.extension;

import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.internal.support.failures.Closing;
import io.tidemark.junit5.internal.nested.ClientsLoader;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** A run of Jupiter for the checks of {@code chaos}. They may repeat tests at its end, so it closes their class loaders last. Thread-safe. */
public final class JupiterRun implements CheckedTest.Run, StoredResource {
    private final ExtensionContext root;
    private final Map<Class<?>, AutoCloseable> shared = new ConcurrentHashMap<>();
    private final Map<ClassLoader, ClientsLoader> loaders = new ConcurrentHashMap<>();

    private JupiterRun(ExtensionContext root) {
        this.root = root;
    }

    static JupiterRun of(ExtensionContext test) {
        ExtensionContext root = test.getRoot();
        return root.getStore(Namespace.create(JupiterRun.class))
                .getOrComputeIfAbsent(JupiterRun.class, _ -> new JupiterRun(root), JupiterRun.class);
    }

    ClassLoader copyOf(ClassLoader classPath) {
        return loaders.computeIfAbsent(classPath, ClientsLoader::copyOf);
    }

    @Override
    public RunSettings settings() {
        return new RunSettings(root::getConfigurationParameter);
    }

    @Override
    public void publish(String key, String text) {
        root.publishReportEntry(key, text);
    }

    @Override
    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> first) {
        return type.cast(shared.computeIfAbsent(type, _ -> first.get()));
    }

    @Override
    public void close() {
        Closing closing = new Closing();
        shared.values().forEach(closing::run);
        loaders.values().forEach(closing::run);
        closing.rethrow("end the checks of the run");
    }
}
