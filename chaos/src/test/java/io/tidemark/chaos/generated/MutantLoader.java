package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.numbered.twins.Checker;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Loads this module anew, with the classes of one changed source file in place of the original ones. */
public final class MutantLoader extends URLClassLoader {
    private static final String MODULE = "io.tidemark.chaos.";

    /** The packages that are loaded anew. Only the models call the loop of a replay, so its mutants can share the rest. */
    private final List<String> packages;

    /** Checks the properties for a seed, and returns the failure; empty if they hold. Its types are those of every loader. */
    public static final class Check implements LongFunction<String> {
        private final Call call;

        /** @param call the name of a {@link Call} */
        public Check(String call) {
            this.call = Call.valueOf(call);
        }

        @Override
        public String apply(long seed) {
            try {
                call.check(call.design(seed), new Tally());
                return "";
            } catch (JudgeProperties.Violated e) {
                return e.getMessage();
            } catch (Exception e) {
                throw new IllegalStateException("The model of seed " + seed + " cannot be run", e);
            }
        }
    }

    /** Replays the shop of a seed, and returns how the report differs from the truth. */
    public static final class ReplayCheck implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            return ModelStage.replay(seed).mismatch();
        }
    }

    /**
     * @param file below the package {@code io.tidemark.chaos.internal}, and without its extension
     * @param folder an empty one, for the changed source and its classes
     */
    public MutantLoader(String file, String snippet, String replacement, Path folder) throws IOException {
        super(
                new URL[] {
                    compile(file, snippet, replacement, folder), locationOf(Checker.class), locationOf(Generator.class)
                },
                MutantLoader.class.getClassLoader());
        packages = file.startsWith("replay/loop/")
                ? List.of(MODULE + "internal.replay.loop.", MODULE + "generated.")
                : List.of(MODULE);
    }

    private static URL compile(String file, String snippet, String replacement, Path folder) throws IOException {
        Path source = Path.of("src/main/java/io/tidemark/chaos/internal", file + ".java");
        String text = Files.readString(source);
        assertThat(text).as("the source of %s", file).containsOnlyOnce(snippet);
        Path changed = Files.writeString(folder.resolve(source.getFileName()), text.replace(snippet, replacement));
        // The compiler would spend most of its time on opening the libraries of the tests.
        String classPath = Stream.of(
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                                .split(File.pathSeparator))
                .filter(entry -> !entry.endsWith(".jar")
                        || entry.matches(".*(tidemark|netty|kafka-clients|slf4j-api|jspecify|jetbrains).*"))
                .collect(Collectors.joining(File.pathSeparator));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        errors,
                        "-proc:none",
                        "-nowarn",
                        "-encoding",
                        "UTF-8",
                        "-d",
                        folder.toString(),
                        "-cp",
                        classPath,
                        changed.toString());
        assertThat(result)
                .as("the result of compiling %s: %s", file, errors.toString(UTF_8))
                .isZero();
        return folder.toUri().toURL();
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (packages.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** Returns a check that runs the changed classes. */
    LongFunction<?> check(Class<? extends LongFunction<String>> type) throws ReflectiveOperationException {
        return (LongFunction<?>) loadClass(type.getName()).getConstructor().newInstance();
    }

    /** Returns a check of the properties of a call that runs the changed classes. */
    LongFunction<?> check(Call call) throws ReflectiveOperationException {
        return (LongFunction<?>)
                loadClass(Check.class.getName()).getConstructor(String.class).newInstance(call.name());
    }
}
