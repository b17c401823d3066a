package io.tidemark.broker.api.transaction;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.record.RecordsRejectedException;
import io.tidemark.broker.record.VerificationGuard;
import io.tidemark.broker.replication.HostedPartition;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.verification.TransactionSupport;
import io.tidemark.broker.verification.TransactionVerificationRequest;
import io.tidemark.broker.verification.TransactionVerifier;
import io.tidemark.broker.verification.VerificationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes sure that the transaction coordinator has added a partition to a transaction before its first records are
 * appended there (KIP-890). Otherwise a delayed request could open a transaction that never ends.
 */
public final class TransactionVerification {
    private final TransactionVerifier verifier;
    private final Supplier<VerificationSettings> settings;
    private final Loop loop;
    private final Clock clock;

    /** @param settings returns the current settings, which can change while the broker runs */
    public TransactionVerification(
            TransactionVerifier verifier, Supplier<VerificationSettings> settings, Loop loop, Clock clock) {
        this.verifier = verifier;
        this.settings = settings;
        this.loop = loop;
        this.clock = clock;
    }

    /** The records that a producer is about to write to one partition that this broker leads. */
    public record Part(HostedPartition partition, long producerId, short producerEpoch, int baseSequence) {}

    /**
     * Verifies a transaction with its coordinator.
     *
     * @param parts the partitions of one request, each at most once
     * @param then called once, perhaps immediately, with the permission or refusal for each partition
     */
    public void verify(
            String transactionalId,
            TransactionSupport support,
            List<Part> parts,
            Consumer<Map<TopicPartition, AppendPermission>> then) {
        if (parts.isEmpty() || !settings.get().requiresVerification(support)) {
            then.accept(Map.of());
            return;
        }
        Asking asking = new Asking(
                transactionalId,
                support,
                parts,
                clock.elapsedMs() + settings.get().retryMaxMs(),
                then);
        asking.start();
    }

    /**
     * The verification of one request. Retries while the coordinator is still completing the producer's previous
     * transaction.
     */
    private final class Asking {
        private final String transactionalId;
        private final TransactionSupport support;
        private final List<Part> parts;
        private final long giveUpAtMs;
        private final Consumer<Map<TopicPartition, AppendPermission>> then;

        private Asking(
                String transactionalId,
                TransactionSupport support,
                List<Part> parts,
                long giveUpAtMs,
                Consumer<Map<TopicPartition, AppendPermission>> then) {
            this.transactionalId = transactionalId;
            this.support = support;
            this.parts = parts;
            this.giveUpAtMs = giveUpAtMs;
            this.then = then;
        }

        private void start() {
            Map<TopicPartition, AppendPermission> permissions = new TreeMap<>();
            Map<TopicPartition, VerificationGuard> asked = new TreeMap<>();
            Part first = parts.getFirst();
            for (Part part : parts) {
                TopicPartition name = part.partition.topicPartition();
                if (part.producerId != first.producerId) {
                    permissions.put(
                            name,
                            AppendPermission.refused(
                                    ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                                    "The request has transactional records of more than one producer id"));
                    continue;
                }
                try {
                    VerificationGuard guard = startVerification(part);
                    if (guard.equals(VerificationGuard.NONE)) {
                        permissions.put(name, AppendPermission.granted(guard));
                    } else {
                        asked.put(name, guard);
                    }
                } catch (RecordsRejectedException e) {
                    permissions.put(name, AppendPermission.refused(e.errorCode(), e.getMessage()));
                }
            }
            if (asked.isEmpty()) {
                then.accept(permissions);
                return;
            }
            TransactionVerificationRequest question = new TransactionVerificationRequest(
                    transactionalId, first.producerId, first.producerEpoch, new ArrayList<>(asked.keySet()), support);
            verifier.verify(question, answer -> onAnswer(asked, answer, permissions));
        }

        private VerificationGuard startVerification(Part part) {
            return part.partition
                    .log()
                    .producers()
                    .startVerification(
                            part.producerId,
                            part.producerEpoch,
                            part.baseSequence,
                            support.addsPartitions(),
                            clock.wallTimeMs());
        }

        private void onAnswer(
                Map<TopicPartition, VerificationGuard> asked,
                Map<TopicPartition, ErrorCode> answer,
                Map<TopicPartition, AppendPermission> permissions) {
            boolean isBusy = answer.containsValue(ErrorCode.CONCURRENT_TRANSACTIONS);
            if (isBusy && clock.elapsedMs() < giveUpAtMs) {
                loop.schedule(settings.get().retryBackoffMs(), this::start);
                return;
            }
            asked.forEach((name, guard) -> {
                ErrorCode error = answer.getOrDefault(name, ErrorCode.UNKNOWN_SERVER_ERROR);
                permissions.put(
                        name,
                        error == ErrorCode.NONE
                                ? AppendPermission.granted(guard)
                                : AppendPermission.refused(error, null));
            });
            then.accept(permissions);
        }
    }
}
