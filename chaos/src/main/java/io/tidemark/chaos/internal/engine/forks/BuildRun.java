package io.tidemark.chaos.internal.engine.forks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The run for which a build tool has started this JVM: one execution of a test task of Gradle, or one command of Maven.
 *
 * @param task what was run; equal for the runs that repeat each other
 * @param ids two JVMs belong to the same run if they have one of these in common
 */
public record BuildRun(String task, Set<String> ids) {
    /** Surefire and Failsafe pass each fork the name of its dump files, which begins with the time at which Maven loaded them. */
    private static final Pattern FORK_OF_MAVEN = Pattern.compile(" (\\S+)-jvmRun\\d+ ");

    private static final Pattern JAVA = Pattern.compile("(?i).*[/\\\\]javaw?(\\.exe)?");

    /** Returns nothing if no build tool has started this JVM, or if its runs cannot be told apart. It may take a {@link FolderLock}. */
    public static Optional<BuildRun> current() {
        return of(System.getProperties(), ProcessHandle.current());
    }

    static Optional<BuildRun> of(Properties system, ProcessHandle jvm) {
        String work = system.getProperty("org.gradle.internal.worker.tmpdir");
        if (work != null) {
            return ofGradle(Path.of(work));
        }
        Matcher fork = FORK_OF_MAVEN.matcher(system.getProperty("sun.java.command", ""));
        // The Maven Daemon keeps its process and its plugins for many commands.
        boolean isOfDaemon = system.stringPropertyNames().stream().anyMatch(name -> name.startsWith("mvnd."));
        return fork.find() && !isOfDaemon ? Optional.of(ofMaven(fork.group(1), jvm)) : Optional.empty();
    }

    /**
     * Gradle's process outlives a build, and tells a fork nothing about it. But it empties the folder of a task's raw results before
     * each execution, so a mark in there lasts exactly one run.
     *
     * @param work {@code build/tmp/TASK/work}
     */
    private static Optional<BuildRun> ofGradle(Path work) {
        Path task = work.resolve("..").normalize();
        Path results = task.resolve("../../test-results/" + task.getFileName() + "/binary")
                .normalize();
        if (!Files.isDirectory(results)) {
            return Optional.empty();
        }
        Path mark = results.resolve("tidemark-run");
        try {
            return FolderLock.hold(task, () -> {
                if (!Files.exists(mark)) {
                    Files.writeString(mark, UUID.randomUUID().toString());
                }
                return Optional.of(new BuildRun(task.toString(), Set.of(Files.readString(mark))));
            });
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Maven's process joins the forks of Surefire with those of Failsafe. The name of the dump files joins the forks of one plugin,
     * also when a step of the clock changes the time that the system gives for the start of that process.
     */
    private static BuildRun ofMaven(String dumpFiles, ProcessHandle jvm) {
        // A shell may stand between Maven and its fork.
        Optional<ProcessHandle> maven = jvm.parent();
        while (maven.isPresent()
                && !JAVA.matcher(maven.get().info().command().orElse("")).matches()) {
            maven = maven.get().parent();
        }
        Set<String> ids = maven.flatMap(
                        process -> process.info().startInstant().map(start -> process.pid() + "@" + start))
                .map(process -> Set.of(dumpFiles, process))
                .orElse(Set.of(dumpFiles));
        return new BuildRun("Maven", ids);
    }
}
