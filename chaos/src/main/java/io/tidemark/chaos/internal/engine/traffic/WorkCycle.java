package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What is known about the work of one application.
 *
 * @param steps its steps, in the order in which they were first seen
 * @param opaque the steps to which the gateway cannot answer with an error, for example because they are encrypted
 * @param repeated the steps that come several times for one fetch
 */
public record WorkCycle(
        List<Step> steps, Set<Step> opaque, Set<Step> repeated, Membership membership, Set<Trait> traits) {
    /** The kind of group that the application is in. */
    public enum Membership {
        NONE,
        CLASSIC,
        /** The consumer or the streams protocol. */
        INCREMENTAL,
        SHARE
    }

    /** What else decides which faults are worth a trial. */
    public enum Trait {
        /** It commits after each batch, and not by a timer. */
        COMMITS_PROMPTLY,
        /** An output has followed a pause. A busy machine causes that too, so it chooses trials and never a cure. */
        BUFFERS,
        /** It has given a transaction the offset after the last record that was delivered. */
        COMMITS_NEXT_OFFSET,

        /** After a fault, it has written to a topic that is none of its steps. */
        SENDS_AFTER_ERRORS,
        /** After a fault, it has changed something in a service with a request that is none of its steps. */
        WRITES_AFTER_ERRORS,
        /** It sends with {@code acks=0} or {@code acks=1}. */
        WEAK_ACKS,
        NO_IDEMPOTENCE,
        /** It gives a transaction its offsets without the generation of its consumer. */
        NO_GENERATION,
        /** It has committed offsets outside of a transaction, if only while it was idle or closing. */
        PLAIN_COMMITS,
        READS_UNCOMMITTED,
        /** A later stage, in this application or in another, fetches with {@code read_uncommitted} what it sends in transactions. */
        OUTPUT_READ_UNCOMMITTED,
        /** A share group fetches its input with {@code share.isolation.level=read_uncommitted}. */
        SHARES_UNCOMMITTED,
        /** The later stage of {@link #OUTPUT_READ_UNCOMMITTED} is a share group. */
        OUTPUT_SHARED_UNCOMMITTED,
        /** It has set {@code spring.kafka.producer.transaction-id-prefix}. */
        BOOT_TRANSACTIONS,
        /** Its listener is one of Spring for Apache Kafka. */
        SPRING,
        /** Spring Cloud Stream has made that listener. */
        CLOUD_STREAM,
        /** A client of Kafka Streams writes its output. */
        STREAMS,
        /** It has more steps than are kept. */
        TOO_MANY_STEPS
    }

    public WorkCycle with(Set<Trait> otherTraits) {
        return new WorkCycle(steps, opaque, repeated, membership, otherTraits);
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean has(Role role) {
        return with(role).findAny().isPresent();
    }

    public Stream<Step> with(Role role) {
        return steps.stream().filter(step -> step.role() == role);
    }

    public Stream<Step> outputs() {
        return steps.stream().filter(Step::isOutput);
    }

    /** Returns the best step at which the application has records that it has not finished. */
    public Stream<Step> atWork() {
        return Stream.concat(outputs(), with(Role.FETCH)).limit(1);
    }

    /** Returns true if the step comes by a timer, seconds after its records. */
    public boolean isPeriodic(Step step) {
        return step.role() == Role.COMMIT && !step.isInTransaction() && !has(Trait.COMMITS_PROMPTLY);
    }

    public boolean commitsPeriodically() {
        return steps.stream().anyMatch(this::isPeriodic);
    }

    /** Returns true if its outputs and its offsets take effect together, in one Kafka transaction. */
    public boolean isAtomic() {
        return has(Role.END) && has(Role.COMMIT) && suspects().isEmpty();
    }

    /** Returns the steps that take effect apart from all others, so that a kill next to them may do harm. */
    public List<Step> suspects() {
        return steps.stream()
                .filter(step -> !step.isInTransaction() && (step.isOutput() || step.role() == Role.COMMIT))
                .toList();
    }
}
