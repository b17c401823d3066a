package io.tidemark.internal.support.names;

import io.tidemark.broker.text.BooleanSetting;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a run with {@code tidemark.replay} that its test framework gets no replay, so that silence is not taken for a result. */
public final class ReplayNotice {
    public static final String PROPERTY = "tidemark.replay";
    public static final String NOTHING = "Tidemark has replayed nothing";
    public static final String WHY =
            PROPERTY + " records only tests of JUnit Jupiter. To get a report, send the same input in such a test.";

    /** One look at the threads of a JVM is enough. All class loaders share system properties. */
    private static final String HAS_LOOKED = "io.tidemark.warned.replay";

    private ReplayNotice() {}

    /** Warns once if the JUnit Platform is not running. On the Platform, a listener knows which tests are left out. */
    public static void warnWithoutPlatform() {
        if (BooleanSetting.isTrue(System.getProperty(PROPERTY, "")) && System.setProperty(HAS_LOOKED, "true") == null) {
            of(Thread.getAllStackTraces().values()).ifPresent(ProcessConsole::println);
        }
    }

    static Optional<String> of(Collection<StackTraceElement[]> stacks) {
        return stacks.stream()
                        .flatMap(Stream::of)
                        .anyMatch(frame -> frame.getClassName().startsWith("org.junit.platform."))
                ? Optional.empty()
                : Optional.of(NOTHING
                        + ", and cannot in this JVM: its tests run without the JUnit Platform, as with JUnit 4 or TestNG. "
                        + WHY);
    }
}
