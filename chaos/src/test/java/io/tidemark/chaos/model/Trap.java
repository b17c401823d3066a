package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Buffer;
import io.tidemark.chaos.model.Design.Commits;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.internal.observe.quiet.Obstacle;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** A state in which offsets or metrics make a false statement look true, with one of the usual seeds that reaches it. */
enum Trap {
    TOPIC_CREATED_AGAIN(16),
    TRUNCATED_LOG(4),
    REMOVED_MEMBER(20),
    SPLIT_BATCH(15),
    ABORTED_INPUT(7),
    LAG_WITHOUT_COMMIT(32);

    final long seed;

    Trap(long seed) {
        this.seed = seed;
    }

    /** Returns the trap if it is the only reason for which {@code whenProcessed} has refused a false statement. */
    static Optional<Trap> behind(List<Obstacle> obstacles, Applications applications) {
        if (obstacles.size() != 1) {
            return Optional.empty();
        }
        String subject = obstacles.get(0).subject();
        return applications.all().stream()
                .filter(each -> each.design.reading() != Reading.SHARE && !each.isDone())
                .filter(each -> each.groupId().equals(subject)
                        || each.instances().stream()
                                .anyMatch(one -> one.consumerId.equals(subject) || one.producerId.equals(subject)))
                .findFirst()
                .map(each -> switch (obstacles.get(0).kind()) {
                    case NOT_RECEIVED -> applications.lastLoss;
                    case FORMER_MEMBER -> REMOVED_MEMBER;
                    case HOLDS_RECORDS ->
                        each.design.buffer() == Buffer.SPLIT && each.design.commits() == Commits.SYNC
                                ? SPLIT_BATCH
                                : null;
                    case UNFINISHED ->
                        each.hasOnlyAbortedInputLeft() ? ABORTED_INPUT : looksDone(each) ? applications.lastLoss : null;
                    default -> null;
                });
    }

    /** Returns true if the application has unfinished records, and its committed offsets are beyond all of them. */
    private static boolean looksDone(Application application) {
        return !application.uncommitted().isEmpty()
                && application.uncommitted().stream()
                        .allMatch(record -> record.offset()
                                < application.committed.getOrDefault(
                                        new TopicPartition(record.topic(), record.partition()), 0L));
    }
}
