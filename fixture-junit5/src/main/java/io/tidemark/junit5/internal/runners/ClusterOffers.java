package io.tidemark.junit5.internal.runners;

import io.tidemark.Cluster;
import io.tidemark.ClusterStartListener;
import io.tidemark.chaos.internal.suite.effects.JudgedHabits;
import io.tidemark.chaos.internal.suite.report.EvidenceFiles;
import io.tidemark.chaos.internal.suite.report.ReportOutput;
import io.tidemark.chaos.internal.suite.report.RunSettings;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.suite.report.TestFindings;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.settings.Habit;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Offers each cluster to the {@link StartedClusters} of the runner, which may be in another class loader. */
public final class ClusterOffers implements ClusterStartListener {
    @Override
    public void onStart(Cluster cluster) {
        // Now, because an application creates its clients before the first test begins.
        Subjects.of(cluster);
        ClassLoader own = ClusterOffers.class.getClassLoader();
        // By name, because such a loader has its own copy of this class too. A nested run has its extensions.
        if (own.getClass().getName().equals("io.tidemark.junit5.internal.nested.ClientsLoader")) {
            return;
        }
        BooleanSupplier isClosed = cluster::isClosed;
        Function<String, Consumer<@Nullable BiConsumer<String, String>>> begin = manners -> begin(cluster, manners);
        try {
            Class.forName(
                            StartedClusters.class.getName(),
                            true,
                            StartedClusters.hasHadRun() ? own : ClassLoader.getSystemClassLoader())
                    .getMethod("offer", BooleanSupplier.class, Function.class)
                    .invoke(null, isClosed, begin);
        } catch (ClassNotFoundException e) {
            StartedClusters.offer(isClosed, begin);
        } catch (ReflectiveOperationException e) {
            ReportOutput.print(
                    "Tidemark cannot give habits to " + cluster + ": " + Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    private static Consumer<@Nullable BiConsumer<String, String>> begin(Cluster cluster, String manners) {
        Set<Habit> habits = Habit.parse(manners);
        if (habits.isEmpty()) {
            return findings -> {};
        }
        try {
            JudgedHabits begun = JudgedHabits.on(cluster, habits);
            return findings -> {
                try (begun) {
                    if (findings != null) {
                        findings.accept(TestFindings.GIVEN, manners);
                        EvidenceFiles evidence = new EvidenceFiles(cluster, RunSettings.ofSystem(), "");
                        TestFindings.publish(begun.end(), evidence::ofSubject, findings);
                    }
                }
            };
        } catch (RuntimeException e) {
            return findings -> {
                if (findings != null) {
                    findings.accept(Section.GAP.key(), "No habit applied: " + e.getMessage());
                }
            };
        }
    }
}
