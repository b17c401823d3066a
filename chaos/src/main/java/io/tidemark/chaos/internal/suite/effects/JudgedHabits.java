package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterHabits;
import io.tidemark.ClusterInternals;
import io.tidemark.internal.audit.origins.Application;
import io.tidemark.internal.audit.origins.Application.Role;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.settings.Habit;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Gives a cluster habits for one test, and judges what the application does with them. */
public final class JudgedHabits implements AutoCloseable {
    private final Cluster cluster;
    private final JudgedCluster shared;
    private final Subjects subjects;
    private final ClusterHabits habits;
    private final Judgement judgement = new Judgement(new LinkedHashMap<>(), new TreeSet<>());
    private final @Nullable Redeliveries redeliveries;
    private final When start;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    private JudgedHabits(Cluster cluster, Set<Habit> chosen) {
        JudgedCluster judged = JudgedCluster.of(cluster);
        this.cluster = cluster;
        this.shared = judged;
        this.subjects = Subjects.of(cluster);
        this.start = ClusterAccount.now(cluster);
        this.redeliveries = chosen.contains(Habit.REDELIVERY) ? new Redeliveries(cluster, start, judgement) : null;
        this.habits = ClusterInternals.habits(
                cluster, chosen, clientId -> Application.of(cluster).roleOf(clientId) == Role.TEST);
        judged.runningTests.incrementAndGet();
        judged.begunTests.incrementAndGet();
    }

    public static JudgedHabits on(Cluster cluster, Set<Habit> habits) {
        return new JudgedHabits(cluster, habits);
    }

    /** Ends the habits and judges. Call it directly after the body of the test, while the application still runs. */
    public Judgement end() {
        try (var _ = this) {
            habits.close();
            judgement.met().addAll(habits.met());
            // First, because a repeated delivery could write a record that was lost.
            ProducerWrites.judge(cluster, start, subjects, judgement);
            if (redeliveries != null) {
                redeliveries.judge();
            }
        } catch (RuntimeException e) {
            judgement.gap("The judgement has ended early: "
                    + e.toString().lines().findFirst().orElse(""));
        }
        return judgement;
    }

    /** Ends the habits without a judgement. Calling it again, or after {@link #end}, has no effect. */
    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            shared.runningTests.decrementAndGet();
            try (var _ = redeliveries) {
                habits.close();
            }
        }
    }
}
