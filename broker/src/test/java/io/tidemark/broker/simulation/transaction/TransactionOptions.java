package io.tidemark.broker.simulation.transaction;

import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The options of the transactional clients of a run, drawn from its seed. Most runs have no transactions. The options
 * come from a separate random source, so that they do not affect the runs without transactions.
 */
public final class TransactionOptions {
    static final String STATE_TOPIC = "__transaction_state";
    static final String OFFSETS_TOPIC = "__consumer_offsets";

    /** An arbitrary number that makes this random source differ from the others of the run. */
    private static final long SALT = 4_918L << 32;

    private static final int ONE_RUN_IN = 4;

    /** The feature level of {@code transaction.version}. Levels 0 and 1 differ only in the format of the log. */
    final int version;

    /** The number of transactional ids. */
    final int ids;

    final int timeoutMs;
    final int thinkMs;
    final int statePartitions;
    final int stateMinIsr;
    final int offsetsPartitions;
    final double commitShare;

    /** The percentage of transactions that the client abandons before their end. */
    final int abandonedPercent;

    /** About how often a new instance takes over an id while the previous one is still running; 0 for never. */
    final int rivalEveryMs;

    /** When all brokers are killed at once, counted from the start of the clients; 0 for never. */
    final int blackoutAtMs;

    private TransactionOptions(SplittableRandom random) {
        version = random.nextInt(5) < 3 ? 2 : random.nextInt(2);
        ids = random.nextInt(1, 4);
        timeoutMs = random.nextInt(1_200, 6_000);
        thinkMs = random.nextInt(5, 200);
        statePartitions = random.nextInt(1, 4);
        stateMinIsr = random.nextInt(4) == 0 ? 1 : 2;
        offsetsPartitions = random.nextInt(1, 3);
        commitShare = random.nextInt(4) == 0 ? 0.3 : 0.8;
        abandonedPercent = random.nextInt(2) == 0 ? 0 : random.nextInt(1, 15);
        rivalEveryMs = random.nextInt(3) == 0 ? 0 : random.nextInt(800, 4_000);
        blackoutAtMs = random.nextInt(3) == 0 ? random.nextInt(1_500, 7_000) : 0;
    }

    /** Returns whether the run of a seed has transactions. */
    public static boolean isDrawn(long seed) {
        return source(seed).nextInt(ONE_RUN_IN) == 0;
    }

    /** Draws the options of a seed, which must have transactions by {@link #isDrawn}. */
    public static TransactionOptions draw(long seed) {
        return new TransactionOptions(source(seed).split());
    }

    private static SplittableRandom source(long seed) {
        return new SplittableRandom(seed ^ SALT);
    }

    public boolean hasImplicitPartitions() {
        return version == 2;
    }

    /** Returns the properties that all nodes need for these options. */
    public Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>();
        properties.put("cluster.features", "transaction.version=" + version);
        properties.put("transaction.state.log.num.partitions", Integer.toString(statePartitions));
        properties.put("transaction.state.log.min.isr", Integer.toString(stateMinIsr));
        properties.put("transaction.state.log.load.buffer.size", "600");
        properties.put("transaction.abort.timed.out.transaction.cleanup.interval.ms", "400");
        properties.put("offsets.topic.num.partitions", Integer.toString(offsetsPartitions));
        properties.put("request.timeout.ms", "3000");
        return properties;
    }

    @Override
    public String toString() {
        return "transactions of version " + version + ", " + ids + " ids, timeout " + timeoutMs + " ms, one every "
                + thinkMs + " ms or so, a share of " + commitShare + " committed, " + abandonedPercent
                + " % abandoned, another instance every " + rivalEveryMs + " ms, all brokers killed at " + blackoutAtMs
                + " ms; state on " + statePartitions
                + " partitions with min.insync.replicas " + stateMinIsr + ", offsets on " + offsetsPartitions;
    }
}
