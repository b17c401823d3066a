package io.tidemark.junit5.internal.runners;

import io.tidemark.chaos.internal.suite.report.ReportOutput;
import io.tidemark.junit5.internal.nested.NestedTestRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Tells whether a JVM without a hit may pass. No build tool tells a JVM that it is the last of its run, so this looks for compiled tests
 * with Kafka that the build has selected, and that have not run yet. The JVM that finds none fails the run.
 *
 * @param system the system properties of this JVM
 * @param mavenArguments the command line of Maven; empty if it is not known
 * @param filters those of the build for this JVM, for example by tags
 */
record LaterJvms(Properties system, String mavenArguments, List<? extends Filter<?>> filters) {
    /** The folder and the name of the file in which Surefire and Failsafe list all classes of one execution for each fork. */
    private static final Pattern FORK_OF_MAVEN = Pattern.compile("(?:\\.jar|ForkedBooter) (.+) \\S+-jvmRun\\d+ (\\S+)");

    private static final String OF_CLIENT = "org/apache/kafka/clients/producer/Producer.class";
    private static final Pattern OF_FAILSAFE = Pattern.compile("(.*\\.)?(IT\\w*|\\w*(IT|ITCase|Integration\\w*))");
    private static final Pattern ENDS_BEFORE_FAILSAFE =
            Pattern.compile("(?!.* (verify|install|deploy|\\S*integration-test) ).* (\\S+:)?(test|package) .*");

    /**
     * Returns why this JVM passes although nothing was hit; empty if it fails.
     *
     * @param own the test classes of this JVM
     * @param ran those of all JVMs of the run that have ended, and of this one
     */
    Optional<String> excuse(Set<String> own, Set<String> ran, boolean hadCluster) {
        try {
            Optional<Properties> fork = forkOfMaven();
            boolean isOfGradle = system.containsKey("org.gradle.test.worker");
            if (fork.isEmpty() && !isOfGradle) {
                return Optional.empty();
            }
            // Without a client, not even a test of Spring Boot can use Kafka.
            Set<String> all = LaterJvms.class.getClassLoader().getResource(OF_CLIENT) == null
                    ? Set.of()
                    : withKafka(own, List.of());
            if (all.isEmpty()) {
                Path module = Path.of(system.getProperty("user.dir"));
                return Optional.of("it has no test with Kafka, and may be only a part of the build")
                        .filter(any -> !hadCluster && (isOfGradle || Files.exists(module.resolveSibling("pom.xml"))));
            }
            Set<String> awaited = new TreeSet<>(filters.isEmpty() ? all : withKafka(own, filters));
            fork.ifPresent(properties -> {
                awaited.retainAll(properties.values());
                if (isBeforeFailsafe(properties)) {
                    all.stream().filter(OF_FAILSAFE.asMatchPredicate()).forEach(awaited::add);
                }
            });
            return awaited.stream()
                    .filter(type -> !ran.contains(type))
                    .findFirst()
                    .map(type -> "the run still has tests with Kafka, such as " + type
                            + ". If the build does not run them, no incident was tested");
        } catch (IOException | URISyntaxException | RuntimeException | LinkageError e) {
            ReportOutput.print("Tidemark cannot tell whether the run has further tests with Kafka: " + e);
            return Optional.empty();
        }
    }

    private Optional<Properties> forkOfMaven() throws IOException {
        Matcher fork = FORK_OF_MAVEN.matcher(system.getProperty("sun.java.command", ""));
        if (!fork.find()) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (InputStream file = Files.newInputStream(Path.of(fork.group(1), fork.group(2)))) {
            properties.load(file);
        }
        return Optional.of(properties);
    }

    private boolean isBeforeFailsafe(Properties fork) {
        return !"failsafe".equals(fork.getProperty("pluginName"))
                && !Boolean.parseBoolean(system.getProperty("skipITs"))
                && !ENDS_BEFORE_FAILSAFE.matcher(" " + mavenArguments + " ").matches();
    }

    /** Returns the classes with Kafka in the folders of the given classes. */
    private static Set<String> withKafka(Set<String> classes, List<? extends Filter<?>> filters)
            throws URISyntaxException {
        Set<Path> folders = new HashSet<>();
        for (String name : classes) {
            Class<?> type = ReflectionSupport.tryToLoadClass(name).getOrThrow(IllegalStateException::new);
            folders.add(Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI()));
        }
        return LaterTests.classesWithKafkaIn(LauncherFactory.create(NestedTestRun.jupiterAlone(LaterJvms.class))
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClasspathRoots(folders))
                        .filters(filters.toArray(Filter<?>[]::new))
                        .build()));
    }
}
