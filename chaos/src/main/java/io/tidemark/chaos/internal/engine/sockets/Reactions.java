package io.tidemark.chaos.internal.engine.sockets;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;

/**
 * Tells whether the writes to a server react to the input of an application, or keep their own time like those of a timer or another test.
 *
 * <p>An input that has nothing to do with the server falls anywhere into a silence between two writes. If the inputs come close to the end
 * of their silences again and again, they have ended them. Fisher's method combines the chances of the single silences.
 */
public final class Reactions {
    /** The lowest chance of one silence, so that no single coincidence decides. */
    private static final double MIN_CHANCE_OF_ONE = 0.005;

    /** A shorter silence is no evidence: after a pause of the JVM, all threads go on at the same moment. */
    private static final Duration MIN_SILENCE = Duration.ofMillis(50);

    private Reactions() {}

    /**
     * Returns the chance that writes which keep their own time follow the inputs at least this closely.
     *
     * @param since when the recording has begun
     */
    public static double chanceOfCoincidence(
            Instant since, NavigableSet<Instant> inputs, NavigableSet<Instant> writes) {
        int silences = 0;
        double surprise = 0;
        Instant previous = since;
        for (Instant write : writes.tailSet(since, false)) {
            NavigableSet<Instant> within = inputs.subSet(previous, false, write, true);
            if (!within.isEmpty()) {
                silences++;
                surprise -= Math.log(chanceOf(previous, within, write));
            }
            previous = write;
        }
        // The upper tail of the gamma distribution.
        double chance = 0;
        double logOfTerm = -surprise;
        for (int i = 1; i <= silences; i++) {
            chance += Math.exp(logOfTerm);
            logOfTerm += Math.log(surprise / i);
        }
        return silences > 0 ? chance : 1;
    }

    /** Returns the chance that one of so many unrelated inputs comes this close to the end of a silence. */
    private static double chanceOf(Instant from, NavigableSet<Instant> inputs, Instant until) {
        Duration before = Duration.between(from, inputs.last());
        if (before.compareTo(MIN_SILENCE) < 0) {
            return 1;
        }
        double share = (double) before.toNanos() / Duration.between(from, until).toNanos();
        return Math.max(MIN_CHANCE_OF_ONE, 1 - Math.pow(share, inputs.size()));
    }
}
