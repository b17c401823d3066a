package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.settings.Habit;
import io.tidemark.settings.Incident;
import io.tidemark.settings.NearMisses;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * A service that learns of each cluster in a test run with habits, incidents or near misses, whoever starts it.
 *
 * <pre>{@code
 * ClusterStartListener listener = cluster -> running.add(cluster);
 * }</pre>
 *
 * @hidden
 */
@ApiStatus.Internal
@org.jetbrains.annotations.ApiStatus.Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type can be hidden.
public interface ClusterStartListener {
    /** A system property that is set during such a run, whose own settings need not be system properties. */
    String IS_WANTED = "io.tidemark.manners.running";

    /** Called in the thread that has started the cluster. */
    void onStart(Cluster cluster);

    /** Passes a cluster to the listener if the run needs that, and returns it. */
    static Cluster announce(Cluster cluster) {
        String manners = System.getProperty(Habit.PROPERTY, "");
        boolean hasManners = !manners.isBlank() && !manners.equals("normal");
        String chaos = System.getProperty(Incident.PROPERTY, "");
        boolean hasChaos = !chaos.isBlank() && !chaos.equals("none");
        if (hasManners
                || hasChaos
                || Boolean.getBoolean(IS_WANTED)
                || System.getProperty(NearMisses.PROPERTY) != null) {
            Optional<ClusterStartListener> listener = ServiceLoader.load(
                            ClusterStartListener.class, Cluster.class.getClassLoader())
                    .findFirst();
            if (listener.isPresent()) {
                listener.get().onStart(cluster);
            } else if (hasChaos) {
                TestMistakes.of(cluster)
                        .report(new Mistake(
                                Incident.PROPERTY + "=" + chaos,
                                "can cause no incident. Add tidemark-fixture-junit5 to the test class path"));
            } else if (hasManners) {
                Mistake inVain = new Mistake(
                        Habit.PROPERTY + "=" + manners,
                        "has given the cluster no habit. Add tidemark-fixture-junit5 to the test class path, or call ClusterHabits.on");
                var _ = TestMistakes.of(cluster)
                        .suspect(() -> ClusterHabits.wereOn(cluster) ? Optional.empty() : Optional.of(inVain));
            }
        }
        return cluster;
    }
}
