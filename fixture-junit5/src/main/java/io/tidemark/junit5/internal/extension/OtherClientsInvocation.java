package io.tidemark.junit5.internal.extension;

import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.junit5.internal.nested.ClientVersion;
import io.tidemark.junit5.internal.nested.ClientsLoader;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import io.tidemark.junit5.internal.nested.NestedTestRun;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs one invocation of a matrix with another version of kafka-clients than the one on the class path. The invocation
 * runs in a nested JUnit run with a {@link ClientsLoader}.
 */
record OtherClientsInvocation(Combination combination) implements NestedInvocation {
    @Override
    public boolean needsNestedRun(ExtensionContext context) {
        return true;
    }

    @Override
    public @Nullable Throwable runNested(ExtensionContext context) {
        try {
            KafkaClusterExtension.plainScopeOf(context).requireSecondStart();
        } catch (UnsupportedByBackendException e) {
            return KafkaClusterExtension.runOf(context).reported(e);
        }
        ClassLoader classPath = context.getRequiredTestClass().getClassLoader();
        ClientVersion version = combination.client().versionFor(classPath).orElseThrow();
        Path jar = ClientJars.of(context).jarOf(version, combination.place());
        ClassLoader classes = KafkaClusterExtension.runOf(context).classPathWith(version, jar, classPath);
        requireLinks(context.getRequiredTestClass(), version, classes);
        NestedInvocation.requireLauncher(combination.place() + ": clients()");
        return new NestedTestRun(context, classes).failure();
    }

    /** Checks that the test class links with this version. Otherwise JUnit would only report that it finds no test. */
    private void requireLinks(Class<?> testClass, ClientVersion version, ClassLoader classes) {
        for (Class<?> outer = testClass; outer != null; outer = outer.getEnclosingClass()) {
            try {
                Class<?> same = Class.forName(outer.getName(), false, classes);
                // These calls link the types of all methods and fields.
                Objects.requireNonNull(same.getDeclaredMethods());
                Objects.requireNonNull(same.getDeclaredFields());
            } catch (ClassNotFoundException | LinkageError e) {
                throw new ExtensionConfigurationException(
                        combination.place() + ": " + outer.getName() + " does not link with kafka-clients [" + version
                                + "]: " + e + "; move the fields and methods that use classes of other versions to a"
                                + " separate class",
                        e);
            }
        }
    }
}
