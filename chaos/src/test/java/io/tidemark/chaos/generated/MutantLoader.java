package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.judge.effects.Checker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;
import javax.tools.ToolProvider;

/** Loads this module anew, with the classes of one changed source file in place of the original ones. */
final class MutantLoader extends URLClassLoader {
    private static final String MODULE = "io.tidemark.chaos.";

    /** Checks the properties for a seed, and returns the failure; empty if they hold. Its types are those of every loader. */
    public static final class Check implements LongFunction<String> {
        @Override
        public String apply(long seed) {
            try {
                new JudgeProperties(Generator.design(seed), ModelRun::verify, new Tally()).check(true);
                return "";
            } catch (JudgeProperties.Violated e) {
                return e.getMessage();
            } catch (Exception e) {
                throw new IllegalStateException("The model of seed " + seed + " cannot be run", e);
            }
        }
    }

    /** @param folder an empty one, for the changed source and its classes */
    MutantLoader(Mutant mutant, Path folder) throws IOException {
        super(
                new URL[] {compile(mutant, folder), locationOf(Checker.class), locationOf(Generator.class)},
                MutantLoader.class.getClassLoader());
    }

    private static URL compile(Mutant mutant, Path folder) throws IOException {
        Path source = Path.of("src/main/java/io/tidemark/chaos/judge", mutant.source + ".java");
        String text = Files.readString(source);
        assertThat(text).as("the source that %s changes", mutant).containsOnlyOnce(mutant.snippet);
        Path changed = Files.writeString(
                folder.resolve(source.getFileName()), text.replace(mutant.snippet, mutant.replacement));
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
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
                .as("the result of compiling %s: %s", mutant, errors.toString(UTF_8))
                .isZero();
        return folder.toUri().toURL();
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(MODULE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    /** Returns the {@link Check} of the mutant. */
    LongFunction<?> check() throws ReflectiveOperationException {
        return (LongFunction<?>)
                loadClass(Check.class.getName()).getConstructor().newInstance();
    }
}
