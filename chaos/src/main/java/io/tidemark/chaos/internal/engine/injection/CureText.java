package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Trait;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words the cure of a verdict for what the run has shown of the application. A share group has no offsets, and other settings. */
public final class CureText {
    private static final String SHARE_READS_COMMITTED =
            "set the config share.isolation.level=read_committed of the share group, for example with"
                    + " Admin.incrementalAlterConfigs. It is no setting of the consumer";

    private CureText() {}

    /** Returns the cure for the effects of aborted input; empty if no application of the chain is known to get it. */
    public static String ofAbortedInput(List<WorkCycle> cycles) {
        return cycles.stream()
                .flatMap(cycle -> cycle.traits().stream())
                .distinct()
                .sorted()
                .<String>mapMulti((trait, cures) -> {
                    if (trait == Trait.READS_UNCOMMITTED) {
                        cures.accept(Cure.READ_COMMITTED.text("", false));
                    } else if (trait == Trait.SHARES_UNCOMMITTED) {
                        cures.accept(
                                SHARE_READS_COMMITTED
                                        + ". If no producer of the input ever uses transactions, declare withoutAbortedInput()");
                    }
                })
                .collect(Collectors.joining(". Also "));
    }

    static String of(Cure cure, Symptoms seen) {
        WorkCycle cycle = seen.cycle();
        return ofGivenUp(seen)
                .or(() -> inShareGroup(cure, seen))
                .orElseGet(() -> isPrefixIgnored(seen)
                        ? withIgnoredPrefix(cure, seen)
                        : cure.text(seen.topic(), Cure.Framework.of(cycle), true));
    }

    /** An application that rejects or releases a record has noticed the error, whatever the fault was. */
    private static Optional<String> ofGivenUp(Symptoms seen) {
        if (!seen.isLoss() || seen.traits().contains(Violation.Trait.SET_ASIDE)) {
            return Optional.empty();
        }
        if (seen.traits().contains(Violation.Trait.REJECTED)) {
            return Optional.of(
                    "the application has rejected the record, so its share group never gets it again. After an"
                            + " error that may pass, try the record again or acknowledge it with RELEASE"
                            + (seen.cycle().has(Trait.SPRING)
                                    ? ". In Spring, the ShareConsumerRecordRecoverer of the container factory decides that"
                                    : ""));
        }
        return Optional.of("the application has released the record again and again, and a share group gives it up at"
                        + " group.share.delivery.count.limit. Try it again with pauses before you release it")
                .filter(_ -> seen.traits().contains(Violation.Trait.RELEASED));
    }

    private static Optional<String> inShareGroup(Cure cure, Symptoms seen) {
        if (cure == Cure.READ_COMMITTED_LATER && seen.cycle().has(Trait.OUTPUT_SHARED_UNCOMMITTED)) {
            return Optional.of(
                    "a later stage gets records of transactions that are aborted, so " + SHARE_READS_COMMITTED);
        }
        if (seen.cycle().membership() != Membership.SHARE) {
            return Optional.empty();
        }
        return Optional.of(
                switch (cure) {
                    case ONE_TRANSACTION,
                            SEND_IN_TRANSACTION,
                            OFFSETS_IN_TRANSACTION,
                            NEXT_OFFSET,
                            GROUP_METADATA,
                            METADATA_OF_POLL ->
                        "no transaction covers the acknowledgements of a share group. Let the readers of the topic drop"
                                + " repeats by an id, and declare atLeastOnce()";
                    case COMMIT_LAST,
                            SEEK_AFTER_ABORT,
                            SEEK_EACH_PARTITION,
                            SEEK_WHEN_FENCED,
                            HANDLE_REVOCATION,
                            FINISH_AT_STOP,
                            LOWEST_OFFSET,
                            RETRY_AFTER_ERROR,
                            UNLIMITED_RETRIES ->
                        "accept a record only when its output is done, and release it otherwise. That needs"
                                + " share.acknowledgement.mode=explicit, because else the next poll accepts all records";
                    case RESET_TO_EARLIEST -> "set the config share.auto.offset.reset=earliest of the share group";
                    case ONE_AT_A_TIME -> "a share group keeps no order. Use a consumer group, or declare inAnyOrder()";
                    // What Spring adds is about the containers of consumer groups.
                    default -> cure.text(seen.topic(), Cure.Framework.NONE, true);
                });
    }

    /** Returns true if the application has asked Spring Boot for transactions, and its binder has sent without them. */
    private static boolean isPrefixIgnored(Symptoms seen) {
        WorkCycle cycle = seen.cycle();
        return cycle.has(Trait.CLOUD_STREAM)
                && cycle.has(Trait.BOOT_TRANSACTIONS)
                && !cycle.has(Role.END)
                && (seen.isLoss() || seen.damage() == Damage.DUPLICATED)
                && cycle.outputs().anyMatch(step -> step.isPlainSend() && step.writes(seen.topic()));
    }

    private static String withIgnoredPrefix(Cure cure, Symptoms seen) {
        return cure.text(seen.topic(), Cure.Framework.NONE, true)
                + ". No send was in a transaction, because the binder ignores spring.kafka.producer.transaction-id-prefix"
                + Cure.ONE_TRANSACTION.additionIn(Cure.Framework.CLOUD_STREAM);
    }
}
