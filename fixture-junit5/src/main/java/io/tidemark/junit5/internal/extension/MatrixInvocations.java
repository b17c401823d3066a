package io.tidemark.junit5.internal.extension;

import io.tidemark.junit5.ClusterMatrix;
import io.tidemark.junit5.GroupProtocol;
import io.tidemark.junit5.internal.nested.ClientVersion;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Provides one invocation of a {@link ClusterMatrix} test for each combination. Stateless. */
public final class MatrixInvocations implements TestTemplateInvocationContextProvider {
    private static final int NEWEST_TRANSACTION_VERSION = 2;
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)\\]$");

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return context.getTestMethod()
                .filter(method -> AnnotationSupport.isAnnotated(method, ClusterMatrix.class))
                .isPresent();
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        ClusterMatrix matrix =
                AnnotationSupport.findAnnotation(method, ClusterMatrix.class).orElseThrow();
        if (AnnotationSupport.isAnnotated(method, Test.class)) {
            throw new ExtensionConfigurationException("@ClusterMatrix on method " + method.getName()
                    + ": remove @Test. @ClusterMatrix already makes the method a test; @Test would run it once"
                    + " more without a combination");
        }
        List<Combination> all = combinations(matrix, method);
        if (all.isEmpty()) {
            throw new ExtensionConfigurationException("@ClusterMatrix on method " + method.getName()
                    + ": no combination is left; give each of brokers(), controllers(), combined(), configs() and"
                    + " clientConfigs() a value, and as many brokers as combined controllers");
        }
        ClassLoader classPath = context.getRequiredTestClass().getClassLoader();
        return all.stream()
                .map(combination ->
                        new Invocation(combination, combination.client().isAnotherThanIn(classPath)));
    }

    /**
     * Returns the combination of a test, determined from its unique id. JUnit up to 5.12 registers the extensions of an
     * invocation too late for this.
     *
     * @return the combination, or null if the method has no matrix
     */
    static @Nullable Combination combinationOf(String uniqueId, Method method) {
        Matcher invocation = INVOCATION.matcher(uniqueId);
        ClusterMatrix matrix =
                AnnotationSupport.findAnnotation(method, ClusterMatrix.class).orElse(null);
        if (matrix == null || !invocation.find()) {
            return null;
        }
        return combinations(matrix, method).get(Integer.parseInt(invocation.group(1)) - 1);
    }

    private static List<OptionalInt> transactionVersions(ClusterMatrix matrix, Method method) {
        for (int version : matrix.transactionVersions()) {
            if (version < 0 || version > NEWEST_TRANSACTION_VERSION) {
                throw new ExtensionConfigurationException("@ClusterMatrix on method " + method.getName()
                        + ": transactionVersions() has [" + version + "]; Kafka has 0 to "
                        + NEWEST_TRANSACTION_VERSION);
            }
        }
        return matrix.transactionVersions().length == 0
                ? List.of(OptionalInt.empty())
                : Arrays.stream(matrix.transactionVersions())
                        .mapToObj(OptionalInt::of)
                        .toList();
    }

    private static List<ClientVersion> clientVersions(ClusterMatrix matrix, Method method) {
        List<ClientVersion> versions = new ArrayList<>();
        for (String text : matrix.clients()) {
            ClientVersion version = new ClientVersion(text);
            if (!ClientVersion.isOne(text)) {
                throw new ExtensionConfigurationException("@ClusterMatrix on method " + method.getName()
                        + ": clients() has [" + text + "], which is not a version of kafka-clients; write it as in the"
                        + " name of the jar, for example [3.9.2]");
            }
            if (versions.contains(version)) {
                throw new ExtensionConfigurationException("@ClusterMatrix on method " + method.getName()
                        + ": clients() has [" + text + "] twice; remove one of them");
            }
            versions.add(version);
        }
        return versions;
    }

    private static List<ClientChoice> clients(ClusterMatrix matrix, Method method) {
        List<ClientChoice> choices = new ArrayList<>();
        for (ClientVersion version : orNull(clientVersions(matrix, method))) {
            for (GroupProtocol protocol : orNull(List.of(matrix.protocols()))) {
                for (String config : matrix.clientConfigs()) {
                    choices.add(new ClientChoice(version, protocol, config));
                }
            }
        }
        return choices;
    }

    /** Returns the values, or a single null for an attribute that is not set. */
    private static <T> List<@Nullable T> orNull(List<T> given) {
        return given.isEmpty() ? Collections.singletonList(null) : List.copyOf(given);
    }

    private static List<Combination> combinations(ClusterMatrix matrix, Method method) {
        List<OptionalInt> versions = transactionVersions(matrix, method);
        List<ClientChoice> clients = clients(matrix, method);
        List<Combination> all = new ArrayList<>();
        for (int brokers : matrix.brokers()) {
            for (int controllers : matrix.controllers()) {
                for (boolean combined : matrix.combined()) {
                    if (combined && controllers > brokers) {
                        continue;
                    }
                    for (OptionalInt version : versions) {
                        for (String config : matrix.configs()) {
                            for (ClientChoice client : clients) {
                                all.add(new Combination(
                                        method, brokers, controllers, combined, version, config, client, null));
                            }
                        }
                    }
                }
            }
        }
        return orNull(List.of(matrix.backends())).stream()
                .flatMap(backend -> all.stream().map(combination -> combination.on(backend)))
                .toList();
    }

    private record Invocation(Combination combination, boolean withOtherClients)
            implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "[" + invocationIndex + "] " + combination;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            Extension chosen = new BeforeTheInstance(combination);
            return withOtherClients ? List.of(chosen, new OtherClientsInvocation(combination)) : List.of(chosen);
        }

        /** Sets the combination for tests whose instance already exists, with {@code Lifecycle.PER_CLASS}. */
        @Override
        public void prepareInvocation(ExtensionContext context) {
            KafkaClusterExtension.choose(combination, context);
        }
    }

    /** Sets the combination before the test instance is created, so that its fields get the combination's cluster. */
    private record BeforeTheInstance(Combination combination) implements TestInstancePreConstructCallback {
        @Override
        public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext rootContext) {
            return ExtensionContextScope.TEST_METHOD;
        }

        @Override
        public void preConstructTestInstance(TestInstanceFactoryContext factoryContext, ExtensionContext context) {
            // JUnit up to 5.11 passes the context of the class here, which also has tests without a matrix.
            if (context.getTestMethod().isPresent()) {
                KafkaClusterExtension.choose(combination, context);
            }
        }
    }
}
