package io.tidemark.broker.simulation.mutation;

import io.tidemark.broker.Broker;
import io.tidemark.broker.simulation.ClusterSimulation;
import io.tidemark.broker.simulation.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * A class loader with a mutant: the broker with one mutation. The changed source file is compiled, and its classes
 * replace the original ones. The parent loader provides other modules, and packages that no mutation affects.
 */
final class MutantLoader extends URLClassLoader {
    private static final String BROKER = "io.tidemark.broker.";

    /** The simulated disk uses package-private classes of another module, so it needs the loader of that module. */
    private static final List<String> SHARED =
            List.of(BROKER + "protocol.", BROKER + "types.", BROKER + "faults.disk.");

    private MutantLoader(List<URL> urls) {
        super(urls.toArray(new URL[0]), MutantLoader.class.getClassLoader());
    }

    /**
     * Thrown if a mutation cannot be applied: its snippet does not occur exactly once, or the code does not compile.
     */
    static final class BadMutation extends AssertionError {
        private static final long serialVersionUID = 1L;

        BadMutation(Mutation mutation, String message) {
            super("Mutation [" + mutation.name() + "]: " + message);
        }
    }

    /**
     * Compiles a mutant and returns its class loader.
     *
     * @param folder an empty folder for the compiled classes
     * @throws BadMutation if the mutation cannot be applied
     */
    static MutantLoader of(Mutation mutation, Path folder) throws IOException {
        Path source = Path.of("src/main/java/io/tidemark/broker", mutation.source() + ".java");
        String text = Files.readString(source).replace("\r\n", "\n");
        for (Mutation.Edit edit : mutation.edits()) {
            int at = text.indexOf(edit.snippet());
            if (at < 0 || text.indexOf(edit.snippet(), at + 1) >= 0) {
                throw new BadMutation(
                        mutation,
                        "its snippet must occur exactly once in " + source + ", but it occurs "
                                + (at < 0 ? "not at all" : "more than once") + ":\n" + edit.snippet());
            }
            text = text.substring(0, at)
                    + edit.replacement()
                    + text.substring(at + edit.snippet().length());
        }
        Path changed = folder.resolve(source.getFileName());
        Files.writeString(changed, text);
        Path classes = Files.createDirectories(folder.resolve("classes"));
        compile(mutation, changed, classes);
        return new MutantLoader(
                List.of(classes.toUri().toURL(), folderOf(Broker.class), folderOf(ClusterSimulation.class)));
    }

    private static void compile(Mutation mutation, Path source, Path classes) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("There is no compiler in this JVM; run the tests on a JDK");
        }
        java.io.ByteArrayOutputStream errors = new java.io.ByteArrayOutputStream();
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", classPath(), source.toString()));
        int result = compiler.run(null, null, errors, arguments.toArray(new String[0]));
        if (result != 0) {
            throw new BadMutation(mutation, "it does not compile:\n" + errors);
        }
    }

    private static String classPath() {
        String tests = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return "target/classes" + File.pathSeparator + tests;
    }

    private static URL folderOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(BROKER) || SHARED.stream().anyMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            try {
                return findClass(name);
            } catch (ClassNotFoundException e) {
                return super.loadClass(name, resolve);
            }
        }
    }

    /**
     * Runs the mutant. Returns the report if the run fails, else an empty text.
     *
     * @param name a seed with its features, or the name of a {@link Scenario}
     */
    String failure(String name) {
        try {
            if (!MutationTable.isSeed(name)) {
                Class<?> scenario = loadClass(Scenario.class.getName());
                return (String) scenario.getMethod("failure")
                        .invoke(scenario.getField(name).get(null));
            }
            Class<?> simulation = loadClass(ClusterSimulation.class.getName());
            Object run = simulation.getConstructor(String.class).newInstance(name);
            Object outcome = simulation.getMethod("run").invoke(run);
            boolean isSound = (boolean) outcome.getClass().getMethod("isSound").invoke(outcome);
            return isSound
                    ? ""
                    : (String) outcome.getClass().getMethod("report").invoke(outcome);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The simulation cannot be run on a mutant", e);
        }
    }

    /** Returns whether a run passes on the unchanged broker. Only then does its failure show a mutation. */
    static boolean passesWithoutMutation(String name) {
        return MutationTable.isSeed(name)
                ? new ClusterSimulation(name).run().isSound()
                : Scenario.valueOf(name).failure().isEmpty();
    }

    static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(java.util.Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
