package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import java.util.Map;

/** What usually mends an application, in a verdict and in a replay. For each constant, a test applies it to a wrong application. */
@SuppressWarnings("ImmutableEnumChecker") // The maps are unmodifiable.
public enum Cure {
    UNIQUE_KEY(
            "insert an id from the record under a unique key, in the same database transaction as the other changes. If the"
                    + " key is refused, skip only that transaction"),
    ONE_TRANSACTION(
            "write the output and the offsets in one Kafka transaction",
            Map.of(
                    Framework.NONE,
                    ". A transaction needs a transactional.id, sendOffsetsToTransaction() and enable.auto.commit=false",
                    Framework.STREAMS,
                    ". In Kafka Streams, set processing.guarantee=exactly_once_v2",
                    Framework.SPRING,
                    ". In Spring Boot, set spring.kafka.producer.transaction-id-prefix, with another value for each instance."
                            + " If the application has its own ProducerFactory, call setTransactionIdPrefix on that instead."
                            + " Send with executeInTransaction outside of a listener",
                    Framework.CLOUD_STREAM,
                    ". In Spring Cloud Stream, set spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix, with another"
                            + " value for each instance, and spring.cloud.stream.kafka.binder.required-acks=all")),
    NO_AUTO_COMMIT(
            "set enable.auto.commit=false, and commit offsets only through the transaction. The consumer has also committed"
                    + " outside of it, which skips the records of an aborted transaction"),
    SEND_IN_TRANSACTION("send to <topic> inside the transaction"),
    OFFSETS_IN_TRANSACTION(
            "commit the offsets inside the transaction, with sendOffsetsToTransaction()",
            ". In Spring, send from the listener without executeInTransaction, and give its container a KafkaTransactionManager."
                    + " Spring Boot gives one only to the container factory that it configures"),
    STREAMS_GUARANTEE(
            "set processing.guarantee=exactly_once_v2, so that Kafka Streams commits its state and its offsets together"),
    VALUE_WITH_ID("change the value in the same transaction that stores the offset or the id"
            + " of the record, and keep no state in memory across a failure or a rebalance"),
    FENCED_WRITES("let the database or service refuse the writes of an instance that has lost its"
            + " partition, with a unique key or a compare-and-set. A check before the write is not enough"),
    GROUP_METADATA("pass consumer.groupMetadata() to the transaction, so that the"
            + " coordinator refuses an instance that has lost its partition"),
    METADATA_OF_POLL(
            "read consumer.groupMetadata() right after poll(), and pass that to the transaction. With group.protocol=consumer,"
                    + " an evicted member may join again in the background, and its later metadata lets the old transaction commit"),
    ONE_AT_A_TIME(
            "finish a record before the next one of its key begins, also when it is retried; or declare inAnyOrder()"),
    SEND_DESPITE_ROW("a committed row stays when the Kafka transaction is aborted, so send the"
            + " output again even if its row exists; or use an outbox"),
    COMMIT_LAST("commit or mark a record as done only together with its output, or after it is acknowledged"),
    SEEK_AFTER_ABORT("after abortTransaction(), seek back to the committed offsets"),
    RESET_TO_EARLIEST("subscribe to the whole topic, with auto.offset.reset=earliest"),
    ID_IN_CONTENT("recognize an event by an id in its content, not by its offset, and store that id with the output"),
    SEEK_EACH_PARTITION("after an error, seek back in every partition of the poll"),
    AWAIT_DEAD_LETTER("commit a record that was set aside only when that send is acknowledged"),
    FINISH_WHAT_IS_BEGUN(
            "set a record aside only before its first effect, or undo its effects first. After an error of Kafka or of a service, try"
                    + " the record again until it is done"),
    ACKS_AND_RESULTS("send with acks=all, and check the result of each send() before the commit"),
    CHECK_SENDS("check the result of each send() before the record counts as done; flush() does not throw"),
    ACKS_ALL("send with acks=all and enable.idempotence=true"),
    HANDLE_REVOCATION("in onPartitionsRevoked, finish or drop the records that were polled but"
            + " not processed, and commit only the finished ones"),
    FINISH_AT_STOP(
            "at a stop, finish the polled records or commit only the finished ones; commitSync() without offsets, and"
                    + " close() with auto-commit, commit all that was polled"),
    UNLIMITED_RETRIES(
            "retry without a limit and commit afterwards, or send the record to a dead letter topic",
            Map.of(
                    Framework.SPRING,
                    ". Spring skips a record after 10 attempts, unless a DefaultErrorHandler has FixedBackOff.UNLIMITED_ATTEMPTS",
                    Framework.SPRING_TRANSACTIONS,
                    ". With Kafka transactions, Spring skips a record after 10 attempts, unless a DefaultAfterRollbackProcessor has"
                            + " FixedBackOff.UNLIMITED_ATTEMPTS")),
    IDEMPOTENCE("leave retries to the producer, with enable.idempotence=true"),
    RETRY_AFTER_ERROR(
            "do not go on after an error: try the record again, seek back to it, or end the application. Mark it as"
                    + " done only together with its output",
            ". In Spring, let the exception leave the listener, and retry with FixedBackOff.UNLIMITED_ATTEMPTS"),
    LOWEST_OFFSET("commit only up to the first unfinished record of a partition, not up to the last finished one"),
    NO_RESEND("do not send again when your own wait ends: the first send is still under way until delivery.timeout.ms"),
    HANDLE_NULL("handle a record whose value is null, and go on with the rest of its batch"),
    LONGER_TIMEOUT(
            "an application that commits a prepared transaction later needs a transaction.timeout.ms above 60 s"),
    SEEK_WHEN_FENCED(
            "when the producer is fenced, begin again at the committed offsets",
            "; in Spring, setStopContainerWhenFenced(true)"),
    ORDER_BY_OFFSET(
            "order the changes of a key by their offsets or by a version in the record, not by their timestamps"),
    SKIP_ONE_RECORD(
            "skip or set aside only the unreadable record, not its batch",
            "; in Spring, use an ErrorHandlingDeserializer"),
    IDEMPOTENCY_HEADER(
            "send an id from the record in the header Idempotency-Key, the same in each attempt, and let the service drop a request"
                    + " whose key it has seen"),
    NEXT_OFFSET("commit the offset after the last processed record, in the same transaction that writes its output"),
    ALLOW_REPEATS(
            "a send cannot be atomic with a change outside of Kafka. Let the readers of the topic drop repeats by an id, and declare"
                    + " atLeastOnce()"),
    SAME_RESULT(
            "let a record have the same result however often it is delivered: store its id and its result in one transaction, and reuse"
                    + " that result when the id is known. Commit its offset afterwards"),
    READ_COMMITTED(
            "read with isolation.level=read_committed; or, if no producer of the input ever uses transactions, declare withoutAbortedInput()"),
    READ_COMMITTED_LATER(
            "set isolation.level=read_committed in the later stage. It reads records of transactions that are aborted, and"
                    + " then reads them again from the next attempt");

    private final String text;
    private final Map<Framework, String> additions;

    Cure(String text) {
        this(text, Map.of());
    }

    Cure(String text, String inSpring) {
        this(text, Map.of(Framework.SPRING, inSpring));
    }

    Cure(String text, Map<Framework, String> additions) {
        this.text = text;
        this.additions = Map.copyOf(additions);
    }

    /**
     * Returns the text that a verdict prints.
     *
     * @param topic the topic whose records are wrong
     */
    public String text(String topic, boolean isSpring) {
        return text(topic, isSpring ? Framework.SPRING : Framework.NONE, true);
    }

    /** @param isOfVerdict false for a replay, whose tests allow repeats in another way */
    public String text(String topic, Framework framework, boolean isOfVerdict) {
        String alternative = isOfVerdict && this == ONE_TRANSACTION ? ", or declare atLeastOnce()" : "";
        return text.replace("<topic>", topic) + alternative + additionIn(framework);
    }

    String additionIn(Framework framework) {
        Framework general = framework == Framework.SPRING_TRANSACTIONS ? Framework.SPRING : framework;
        return additions.getOrDefault(framework, additions.getOrDefault(general, ""));
    }

    /** What an application is built with, because each has its own settings. */
    public enum Framework {
        NONE,
        STREAMS,
        SPRING,
        SPRING_TRANSACTIONS,
        CLOUD_STREAM;

        public static Framework of(WorkCycle cycle) {
            if (cycle.has(WorkCycle.Trait.STREAMS)) {
                return STREAMS;
            }
            if (cycle.has(WorkCycle.Trait.CLOUD_STREAM)) {
                return CLOUD_STREAM;
            }
            if (!cycle.has(WorkCycle.Trait.SPRING)) {
                return NONE;
            }
            return cycle.with(Step.Role.COMMIT).anyMatch(Step::isInTransaction) ? SPRING_TRANSACTIONS : SPRING;
        }
    }
}
