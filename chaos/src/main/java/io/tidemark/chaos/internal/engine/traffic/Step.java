package io.tidemark.chaos.internal.engine.traffic;

/**
 * A kind of request that an application repeats for each record or batch.
 *
 * @param stage the application in its chain
 * @param name for example {@code PRODUCE to bills}
 * @param target the topic that it writes, or its service; otherwise empty
 * @param isInTransaction true if it takes effect only with the commit of a Kafka transaction
 * @param isCommitOfService true if it commits a transaction of a database
 */
public record Step(
        int stage, Role role, String name, String target, boolean isInTransaction, boolean isCommitOfService) {
    public Step(int stage, Role role, String name, String target, boolean isInTransaction) {
        this(stage, role, name, target, isInTransaction, false);
    }

    /** What a step is for. */
    public enum Role {
        /** Gets records. */
        FETCH,
        /** Writes to a topic. */
        PRODUCE,
        /** Changes something in another service. */
        SERVICE,
        /** Only reads from another service. */
        QUERY,
        /** Commits offsets, or acknowledges the records of a share group. */
        COMMIT,
        /** Commits a Kafka transaction. */
        END,
        /** Makes any other change in Kafka, such as a new producer id. Only a repeated test has faults there. */
        OTHER
    }

    static Step fetch(int stage) {
        return new Step(stage, Role.FETCH, "FETCH", "", false);
    }

    /** Returns the name, and that of the application unless it is the first. */
    public String nameInChain() {
        return stage == 0 ? name : name + " in application " + (stage + 1);
    }

    public boolean isOutput() {
        return role == Role.PRODUCE || role == Role.SERVICE;
    }

    /** Returns true for a request after which Kafka does not deliver the input again. */
    public boolean isCommit() {
        return role == Role.END || (role == Role.COMMIT && !isInTransaction);
    }

    public boolean isToService() {
        return role == Role.SERVICE || role == Role.QUERY;
    }

    public boolean changesKafka() {
        return role != Role.FETCH && !isToService();
    }

    public boolean isPlainSend() {
        return role == Role.PRODUCE && !isInTransaction;
    }

    public boolean isFetch() {
        return role == Role.FETCH;
    }

    public boolean isSend() {
        return role == Role.PRODUCE;
    }
}
