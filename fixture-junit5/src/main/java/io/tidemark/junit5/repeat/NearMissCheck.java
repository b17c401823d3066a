package io.tidemark.junit5.repeat;

import io.tidemark.Cluster;
import io.tidemark.backend.Capability;
import io.tidemark.nearmiss.Risk;
import io.tidemark.nearmiss.RiskWatch;
import io.tidemark.settings.NearMisses;
import io.tidemark.spi.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for near misses while a test method runs. If the test passes, it is repeated once for each of them. */
public final class NearMissCheck {
    private static final Logger LOG = LoggerFactory.getLogger(NearMissCheck.class);

    private final Repetitions repetitions;
    private final List<Suspicion> suspicions = new ArrayList<>();

    private record Watch(int clusterNumber, NearMisses consequence, RiskWatch risk) {}

    private record Suspicion(String description, NearMisses consequence, LossTrial trial) {}

    public NearMissCheck(Repetitions repetitions) {
        this.repetitions = repetitions;
    }

    /**
     * Runs the test method.
     *
     * @param clusters all clusters of the test in a fixed order, none of them with {@link NearMisses#DEFAULT}
     */
    public void around(Map<Cluster, NearMisses> clusters, TestRun.Body method) throws Throwable {
        Optional<LossTrial> trial = repetitions
                .test()
                .getConfigurationParameter(LossTrial.PARAMETER)
                .map(LossTrial::parse);
        if (trial.isPresent()) {
            trial.get().run(List.copyOf(clusters.keySet()), repetitions.test(), method);
        } else if (repetitions.isRepetition()) {
            method.run();
        } else {
            watch(clusters, method);
        }
    }

    private void watch(Map<Cluster, NearMisses> clusters, TestRun.Body method) throws Throwable {
        List<Watch> watches = new ArrayList<>();
        List<Cluster> numbered = List.copyOf(clusters.keySet());
        long startNanos = System.nanoTime();
        try {
            clusters.forEach((cluster, consequence) -> {
                if (consequence != NearMisses.IGNORE) {
                    cluster.require(Capability.ADVANCE_CLOCK);
                    Stream.of(Risk.values())
                            .forEach(risk -> watches.add(
                                    new Watch(numbered.indexOf(cluster), consequence, risk.watch(cluster))));
                }
            });
            method.run();
        } finally {
            watches.forEach(watch -> watch.risk().close());
        }
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        for (Watch watch : watches) {
            watch.risk()
                    .nearMiss()
                    .ifPresent(miss -> suspicions.add(new Suspicion(
                            miss.description(),
                            watch.consequence(),
                            new LossTrial(watch.clusterNumber(), miss.risk(), miss.position(), tookMs))));
        }
    }

    /**
     * Reports the near misses that a second run confirms.
     *
     * @throws AssertionError with those of clusters with {@link NearMisses#FAIL}
     */
    public void afterTest() {
        ExtensionContext test = repetitions.test();
        List<String> failures = new ArrayList<>();
        for (Suspicion suspicion : test.getExecutionException().isEmpty() ? suspicions : List.<Suspicion>of()) {
            String loss = repetitions
                    .run(LossTrial.PARAMETER, suspicion.trial().text())
                    .entries()
                    .get(LossTrial.LOSS);
            if (loss == null) {
                continue;
            }
            String finding = suspicion.description() + ". In a second run " + loss + ".";
            if (suspicion.consequence() == NearMisses.FAIL) {
                failures.add(finding);
            } else {
                LOG.warn("{} has passed only by luck: {}", test.getDisplayName(), finding);
                test.publishReportEntry("near miss", finding);
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError("The test has passed only by luck:\n  " + String.join("\n  ", failures));
        }
    }
}
