package io.tidemark.chaos.strike;

/**
 * A kind of request that an application repeats for each record or batch.
 *
 * @param stage the application in its chain
 * @param name for example {@code PRODUCE to bills}
 * @param isInTransaction true if it takes effect only with the commit of a Kafka transaction
 */
public record Step(int stage, Role role, String name, boolean isInTransaction) {
    /** What a step is for. */
    public enum Role {
        /** Gets records. */
        FETCH,
        /** Writes to a topic. */
        PRODUCE,
        /** Changes something in another service. */
        SERVICE,
        /** Commits offsets, or acknowledges the records of a share group. */
        COMMIT,
        /** Commits a Kafka transaction. */
        END
    }

    static Step fetch(int stage) {
        return new Step(stage, Role.FETCH, "FETCH", false);
    }

    boolean isOutput() {
        return role == Role.PRODUCE || role == Role.SERVICE;
    }
}
