package io.tidemark.junit5.internal.runners;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;

/**
 * Makes configuration parameters of JUnit system properties, until it is closed. In this way they reach the clusters that are
 * built in code, by a rule, by a framework or in another class loader. Thread-safe.
 */
public final class ExportedParameters implements AutoCloseable {
    private final List<Runnable> restores = new ArrayList<>();

    /** Replaces what was exported before. */
    public synchronized void export(Collection<String> names, Function<String, Optional<String>> parameters) {
        // First, because JUnit also returns system properties as parameters.
        close();
        for (String name : names) {
            parameters
                    .apply(name)
                    .filter(value -> !value.equals(System.getProperty(name)))
                    .ifPresent(value -> set(name, value));
        }
    }

    private void set(String name, String value) {
        String before = System.setProperty(name, value);
        restores.add(() -> {
            Properties system = System.getProperties();
            if (before == null) {
                system.remove(name, value);
            } else {
                system.replace(name, value, before);
            }
        });
    }

    /** Restores the system properties, except those that a test has changed since. */
    @Override
    public synchronized void close() {
        restores.forEach(Runnable::run);
        restores.clear();
    }
}
