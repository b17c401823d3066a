package io.tidemark.chaos.internal.suite.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.suite.repeat.CheckedTest;
import io.tidemark.chaos.internal.suite.repeat.Repetitions;
import io.tidemark.chaos.internal.suite.report.Observation;
import io.tidemark.chaos.internal.suite.report.Section;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.settings.NearMisses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for near misses while a test method runs. If the test passes, it is repeated once for each of them. */
public final class NearMissCheck {
    private static final Logger LOG = LoggerFactory.getLogger(NearMissCheck.class);

    private final Repetitions repetitions;
    private final List<Suspicion> suspicions = new ArrayList<>();

    private record Watch(int clusterNumber, NearMisses consequence, RiskWatch risk) {}

    private record Suspicion(NearMiss miss, String evidence, NearMisses consequence, LossTrial trial) {
        void publish(Section section, String finding, CheckedTest test) {
            Observation.of(section, finding)
                    .about(miss.subject())
                    .withEvidence(evidence)
                    .publish(test::publish);
        }
    }

    public NearMissCheck(Repetitions repetitions) {
        this.repetitions = repetitions;
    }

    /**
     * Runs the test method.
     *
     * @param clusters all clusters of the test in a fixed order, none of them with {@link NearMisses#DEFAULT}
     */
    public void around(Map<Cluster, NearMisses> clusters, TestBody method) throws Throwable {
        Optional<LossTrial> trial = repetitions
                .test()
                .settings()
                .values()
                .apply(LossTrial.PARAMETER)
                .map(LossTrial::parse);
        if (trial.isPresent() && !clusters.isEmpty()) {
            trial.get().run(List.copyOf(clusters.keySet()), repetitions.test(), method);
        } else if (repetitions.test().isRepetition()) {
            method.run();
        } else {
            requireClock(clusters, method);
            watch(clusters, method);
        }
    }

    /** Runs the method before it refuses a backend, because the refusal may skip the test and must not hide its own failure. */
    private static void requireClock(Map<Cluster, NearMisses> clusters, TestBody method) throws Throwable {
        try {
            clusters.forEach((cluster, consequence) -> {
                if (consequence != NearMisses.IGNORE) {
                    cluster.require(Capability.ADVANCE_CLOCK);
                }
            });
        } catch (UnsupportedByBackendException refusal) {
            method.run();
            throw refusal;
        }
    }

    /** Says that a cluster has started too late to be watched. */
    public void skip(NearMisses consequence) {
        if (consequence != NearMisses.IGNORE) {
            repetitions
                    .test()
                    .publish(
                            Section.GAP.key(),
                            "Near misses were not looked for, because the test method starts its broker.");
        }
    }

    private void watch(Map<Cluster, NearMisses> clusters, TestBody method) throws Throwable {
        List<Watch> watches = new ArrayList<>();
        List<Cluster> numbered = List.copyOf(clusters.keySet());
        long startNanos = SystemTime.nanos();
        try {
            clusters.forEach((cluster, consequence) -> {
                if (consequence != NearMisses.IGNORE) {
                    Stream.of(Risk.values())
                            .forEach(risk -> watches.add(
                                    new Watch(numbered.indexOf(cluster), consequence, risk.watch(cluster))));
                }
            });
            method.run();
        } finally {
            watches.forEach(watch -> watch.risk().close());
        }
        long tookMs = TimeUnit.NANOSECONDS.toMillis(SystemTime.nanos() - startNanos);
        for (Watch watch : watches) {
            watch.risk()
                    .nearMiss()
                    .ifPresent(miss -> suspicions.add(new Suspicion(
                            miss,
                            repetitions
                                    .evidenceOf(numbered.get(watch.clusterNumber()))
                                    .ofSubject(miss.subject()),
                            watch.consequence(),
                            new LossTrial(watch.clusterNumber(), miss.risk(), miss.position(), tookMs))));
        }
    }

    /**
     * Reports the near misses that a second run confirms, and those for which it gives no result.
     *
     * @throws AssertionError with those of clusters with {@link NearMisses#FAIL}
     */
    public void afterTest() {
        CheckedTest test = repetitions.test();
        List<String> failures = new ArrayList<>();
        for (Suspicion suspicion : test.thrown().isEmpty() ? suspicions : List.<Suspicion>of()) {
            Repetitions.Result second =
                    repetitions.run(LossTrial.PARAMETER, suspicion.trial().text());
            String loss = second.entries().get(LossTrial.LOSS);
            String finding;
            if (loss != null) {
                finding = suspicion.miss().description() + ". In a second run " + loss + ".";
                suspicion.publish(Section.NEAR_MISS, finding, test);
            } else if (second.problem().isPresent()) {
                finding = suspicion.miss().description() + ". A second run to cause the loss gave no result ("
                        + second.problem().get() + ").";
                boolean isCertain = suspicion.trial().risk().isCertain();
                suspicion.publish(isCertain ? Section.RISK : Section.GAP, finding, test);
                if (!isCertain) {
                    LOG.warn("{} may have passed by luck: {}", test.displayName(), finding);
                    continue;
                }
            } else {
                continue;
            }
            if (suspicion.consequence() == NearMisses.FAIL) {
                failures.add(finding);
            } else {
                LOG.warn("{} has passed only by luck: {}", test.displayName(), finding);
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "The test has passed only by luck:\n  " + Secrets.UNKNOWN.hide(String.join("\n  ", failures)));
        }
    }
}
