package io.tidemark.beside.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Lets forked JVMs run their rounds in turn, so that a change of the machine's speed affects all of them alike. A JVM
 * prints a line when it is idle, and continues when it reads a byte.
 */
final class Turns {
    private static final String WAITING = "waiting for a turn";
    private static final long SAMPLE_MS = 100;
    private static final long IDLE_CPU_MS = 20;
    private static final int MOST_SAMPLES = 50;

    private Turns() {}

    /** In a forked JVM: ends its turn when it is idle, and waits for the next one. */
    static void next() throws IOException, InterruptedException {
        awaitIdle();
        System.out.println(WAITING);
        if (System.in.read() < 0) {
            throw new EOFException("The benchmark that started this JVM has ended");
        }
    }

    /**
     * Returns when the files of this JVM are on disk, and when its compilers and collectors have finished or five seconds
     * have passed. They would otherwise slow the next measurement down.
     */
    static void awaitIdle() throws IOException, InterruptedException {
        writeDirtyPages();
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        for (int sample = 0; sample < MOST_SAMPLES; sample++) {
            long before = system.getProcessCpuTime();
            Thread.sleep(SAMPLE_MS);
            if (TimeUnit.NANOSECONDS.toMillis(system.getProcessCpuTime() - before) <= IDLE_CPU_MS) {
                break;
            }
        }
    }

    /** Linux would write the logs of several rounds at once, and halve the speed of the round that runs then. */
    private static void writeDirtyPages() throws IOException, InterruptedException {
        if (System.getProperty("os.name").equals("Linux")) {
            new ProcessBuilder("sync").start().waitFor();
        }
    }

    /** Passes on the output of a forked JVM until its turn ends. Returns false if the JVM has ended instead. */
    static boolean follow(Process process, Consumer<String> lines) throws IOException {
        BufferedReader out = process.inputReader();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            if (line.equals(WAITING)) {
                return true;
            }
            lines.accept(line);
        }
        return false;
    }

    /** Starts the next turn of a forked JVM. */
    static void give(Process process) throws IOException {
        OutputStream in = process.getOutputStream();
        in.write('\n');
        in.flush();
    }
}
