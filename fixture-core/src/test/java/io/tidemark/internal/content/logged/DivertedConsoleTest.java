package io.tidemark.internal.content.logged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class DivertedConsoleTest {
    private final PrintStream real = System.out;
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();
    private final PrintStream before = new PrintStream(console, true, UTF_8);
    private final ExecutorService otherTest = Executors.newSingleThreadExecutor();

    @BeforeEach
    void watchConsole() throws Exception {
        System.setOut(before);
        otherTest.submit(() -> {}).get();
    }

    @AfterEach
    void restoreConsole() {
        System.setOut(real);
        otherTest.shutdown();
    }

    @Test
    void divertsItsOwnThreadsAndNoOthers() throws Exception {
        PrintStream cached;
        try (var _ = divertTo(file)) {
            cached = System.out;
            System.out.printf("own %d%n", 1);
            Thread child = new Thread(() -> {
                System.err.println("caf\u00e9");
                DivertedConsole.offer("of a process");
            });
            child.start();
            child.join();
            otherTest
                    .submit(() -> {
                        System.out.println(2);
                        DivertedConsole.offer("of another process");
                    })
                    .get();
        }
        cached.println("afterwards");

        assertThat(file.toString(UTF_8).lines()).containsExactly("own 1", "caf\u00e9", "of a process");
        assertThat(console.toString(UTF_8).lines()).containsExactly("2", "afterwards");
        assertThat(System.out).isSameAs(before);
    }

    @Test
    void overlappingDiversionsMayEndInTheOrderOfTheirStarts() throws Exception {
        ByteArrayOutputStream otherFile = new ByteArrayOutputStream();
        DivertedConsole first = divertTo(file);
        DivertedConsole second = otherTest.submit(() -> divertTo(otherFile)).get();
        System.out.print("first");
        first.close();
        otherTest.submit(() -> System.out.print("second")).get();
        second.close();

        assertThat(List.of(file, otherFile, console))
                .map(text -> text.toString(UTF_8))
                .containsExactly("first", "second", "");
        assertThat(System.out).isSameAs(before);
    }

    @Test
    void newWorkerOfThePoolThatRunsTheTestsKeepsTheConsole() throws Exception {
        ForkJoinPool tests = new ForkJoinPool(2);
        CompletableFuture.runAsync(
                        () -> {
                            try (var _ = divertTo(file)) {
                                CompletableFuture<String> done = new CompletableFuture<>();
                                tests.execute(() -> {
                                    System.out.print("another test");
                                    done.complete("");
                                });
                                done.join();
                            }
                        },
                        tests)
                .get();
        tests.shutdown();

        assertThat(console.toString(UTF_8)).isEqualTo("another test");
    }

    @Test
    void divertsASharedThreadUnlessTestsRunInParallel() throws Exception {
        Map<String, ExecutorService> runners =
                Map.of("serial", Executors.newSingleThreadExecutor(), "parallel", new ForkJoinPool(1));
        for (var runner : runners.entrySet()) {
            CompletableFuture.runAsync(
                            () -> {
                                try (var _ = new DivertedConsole(new PrintStream(file, true, UTF_8), true)) {
                                    CompletableFuture.runAsync(() -> System.out.print(runner.getKey()), otherTest)
                                            .join();
                                }
                            },
                            runner.getValue())
                    .get();
            runner.getValue().shutdown();
        }

        assertThat(file.toString(UTF_8)).isEqualTo("serial");
        assertThat(console.toString(UTF_8)).isEqualTo("parallel");
    }

    private static DivertedConsole divertTo(OutputStream target) {
        return new DivertedConsole(new PrintStream(target, true, UTF_8));
    }
}
