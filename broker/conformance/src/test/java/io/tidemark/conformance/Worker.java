package io.tidemark.conformance;

import io.tidemark.broker.disk.FileTree;
import io.tidemark.conformance.cluster.SuiteCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A JVM that runs batches until the queue is empty. Cases change the state of their JVM, so it runs one at a time. */
public final class Worker {
    private static final long BATCH_TIMEOUT_MINUTES = 30;

    private Worker() {}

    /** Starts workers with the options of this JVM, and waits for their end. */
    static void runAll(RunFolder folder, int count) throws IOException, InterruptedException {
        Path temporary = Files.createTempDirectory("tidemark-suites");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Worker.class.getName(), folder.path().toString()));
        List<Process> workers = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            Path log = folder.path().resolve("worker-" + number + ".log");
            workers.add(new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start());
        }
        for (Process worker : workers) {
            worker.waitFor();
        }
        FileTree.delete(temporary);
    }

    public static void main(String[] arguments) {
        ProcessHandle.current().parent().orElseThrow().onExit().thenRun(() -> exit("The run has ended"));
        try {
            RunFolder folder = new RunFolder(Path.of(arguments[0]));
            List<SuiteCase> all = SuiteCase.readAll();
            for (List<String> batch = folder.take(); !batch.isEmpty(); batch = folder.take()) {
                for (Outcome outcome : run(batch, all)) {
                    folder.add(outcome);
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace(System.out);
        }
        exit("The worker ends");
    }

    private static Collection<Outcome> run(List<String> names, List<SuiteCase> all) {
        List<SuiteCase> cases =
                all.stream().filter(one -> names.contains(one.name())).toList();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(cases.stream().map(SuiteCase::selector).toList())
                .configurationParameter("junit.jupiter.execution.timeout.default", "3 m")
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .build();
        CompletableFuture<Void> hang =
                new CompletableFuture<Void>().completeOnTimeout(null, BATCH_TIMEOUT_MINUTES, TimeUnit.MINUTES);
        hang.thenRun(() -> exit("A case ignores its timeout"));
        OutcomeListener listener = new OutcomeListener(names);
        SuiteCluster.runWithout(
                cases.get(0).defaultsOff(), () -> LauncherFactory.create().execute(request, listener));
        hang.cancel(false);
        return listener.outcomes();
    }

    /** Does not wait for the threads and shutdown hooks that cases have left. */
    private static void exit(String reason) {
        System.out.println(reason);
        Runtime.getRuntime().halt(0);
    }
}
