package io.tidemark.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The inputs of a fuzz target. A target is a public test class named {@code *FuzzTest} with the method {@code public static
 * void fuzzerTestOneInput(byte[])}, which {@code .ci/fuzz} gives to Jazzer. It throws if a parser does anything else than
 * return a right result or refuse its input in the documented way.
 */
public final class FuzzInputs {
    private FuzzInputs() {}

    /** A fuzz target. */
    @FunctionalInterface
    public interface Target {
        void run(byte[] input) throws Exception;
    }

    /**
     * Runs a target with its examples and with what the fuzzer has found, which is in {@code src/test/fuzz/TEST}. Leaves the
     * examples in {@code target/fuzz/TEST}, where the fuzzer starts from them.
     */
    public static void replay(Class<?> test, Target target, List<byte[]> examples) throws IOException {
        Path corpus = Files.createDirectories(Path.of("target", "fuzz", test.getSimpleName()));
        for (int i = 0; i < examples.size(); i++) {
            run(target, Files.write(corpus.resolve("example-" + i), examples.get(i)));
        }
        Path findings = Path.of("src", "test", "fuzz", test.getSimpleName());
        if (Files.isDirectory(findings)) {
            try (Stream<Path> files = Files.list(findings)) {
                files.sorted().forEach(file -> run(target, file));
            }
        }
    }

    private static void run(Target target, Path input) {
        try {
            target.run(Files.readAllBytes(input));
        } catch (Exception | AssertionError | StackOverflowError e) {
            throw new AssertionError("The input [" + input + "] fails: " + e, e);
        }
    }
}
