package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.record.CorruptBatchException;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.record.RecordBatches;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Tells which steps the requests of one instance are. Used on the loop of the gateways. */
final class StepReader {
    private final int stage;
    private final Gateways gateways;
    private final WorkFilter focus;
    private final IdleCommits idleCommits = new IdleCommits();
    /** The number of requests to each service since the last fetch. */
    private final Map<String, Integer> requests = new HashMap<>();
    /** The last change on each connection to a service, which tells one COMMIT from another. */
    private final Map<Object, Action.Statement> lastChanges = new WeakHashMap<>();

    /** The first topic, by name, of each open Kafka transaction, by its transactional id. */
    private final Map<String, String> topicsOfTransactions = new HashMap<>();

    private final UnknownProtocolSteps numbering;
    private boolean isIdle;
    private boolean hasProduced;
    private boolean hasSingleRecord;

    StepReader(int stage, Gateways gateways, WorkFilter focus, UnknownProtocolSteps numbering) {
        this.numbering = numbering;
        this.stage = stage;
        this.gateways = gateways;
        this.focus = focus;
    }

    /** Reads a request. Must see each one once. Returns its kind; null if it goes to Kafka and changes nothing. */
    Request.@Nullable Kind kind(Exchange exchange) {
        isIdle = idleCommits.read(exchange);
        return exchange.apiKey() != null && !exchange.isChange()
                ? null
                : new Request.Kind(
                        exchange.apiKey(),
                        exchange.service(),
                        isIdle ? " without progress" : exchange.statement(),
                        exchange.isChange());
    }

    /** Returns true if the request that was read last commits, but neither records nor new offsets. */
    boolean isIdle() {
        return isIdle;
    }

    /** Returns the steps of the request that was read last: none if it does no work, several if it writes to several topics. */
    List<Step> steps(Exchange exchange) {
        ApiKey api = exchange.apiKey();
        if (api == null) {
            Role role = exchange.isChange() ? Role.SERVICE : Role.QUERY;
            return actionOf(exchange).map(action -> new Step(stage, role, action, exchange.service(), false)).stream()
                    .toList();
        }
        ApiMessage request = exchange.isChange() ? exchange.request() : null;
        if (request instanceof ProduceRequest produce) {
            return steps(produce);
        }
        if (request instanceof EndTxnRequest end) {
            boolean isWork = end.committed() && (!focus.isSource() || hasProduced);
            hasProduced = false;
            return isWork ? List.of(Step.toKafka(stage, Role.END, api)) : List.of();
        }
        if (api == ApiKey.TXN_OFFSET_COMMIT || (api == ApiKey.OFFSET_COMMIT && !isIdle)) {
            hasSingleRecord = false;
            return List.of(Step.toKafka(stage, Role.COMMIT, api));
        }
        return exchange.isChange() && (api == ApiKey.SHARE_ACKNOWLEDGE || api == ApiKey.SHARE_FETCH)
                ? List.of(Step.toKafka(stage, Role.COMMIT, ApiKey.SHARE_ACKNOWLEDGE))
                : List.of();
    }

    private List<Step> steps(ProduceRequest produce) {
        List<Step> steps = produce.topicData().stream()
                .map(data -> gateways.topicName(data.name(), data.topicId()))
                .filter(focus::counts)
                .map(topic -> Step.send(stage, topic, produce.transactionalId() != null))
                .toList();
        String transaction = produce.transactionalId();
        if (transaction != null) {
            steps.forEach(step -> topicsOfTransactions.merge(
                    transaction, step.target(), BinaryOperator.minBy(Comparator.naturalOrder())));
        }
        if (focus.isSource() && !steps.isEmpty()) {
            hasProduced = true;
            requests.clear();
        }
        return steps;
    }

    /** Returns a topic that tells the transaction which this request commits from other ones. Must see each request once. */
    Optional<String> topicOfCommit(Exchange exchange) {
        return exchange.apiKey() == ApiKey.END_TXN && exchange.request() instanceof EndTxnRequest end
                ? Optional.ofNullable(topicsOfTransactions.remove(end.transactionalId()))
                        .filter(topic -> end.committed())
                : Optional.empty();
    }

    private Optional<Action> actionOf(Exchange exchange) {
        int number = requests.merge(exchange.service(), 1, Integer::sum);
        String statement = exchange.statement();
        if (statement.isEmpty()) {
            return numbering.isStep(exchange.service(), number, hasSingleRecord)
                    ? Optional.of(new Action.Numbered(number))
                    : Optional.empty();
        }

        if (statement.equalsIgnoreCase("COMMIT")) {
            return Optional.ofNullable(lastChanges.remove(exchange.connection()))
                    .map(Action.Commit::new);
        }
        if (statement.equalsIgnoreCase("ROLLBACK")) {
            lastChanges.remove(exchange.connection());
            return Optional.empty();
        }
        if (exchange.isChange()) {
            lastChanges.put(exchange.connection(), new Action.Statement(statement));
        }
        return Optional.of(new Action.Statement(statement));
    }

    /** Returns the input that an answer delivers. */
    List<Journal.Delivery> fetched(Exchange exchange) {
        List<Journal.Delivery> all = new ArrayList<>();
        if (focus.isSource()) {
            return all;
        }
        if (exchange.answer() instanceof FetchResponse fetch) {
            fetch.responses()
                    .forEach(topic -> topic.partitions()
                            .forEach(one -> delivery(
                                            gateways.topicName(topic.topic(), topic.topicId()) + "-"
                                                    + one.partitionIndex(),
                                            one.records())
                                    .ifPresent(all::add)));
        } else if (exchange.answer() instanceof ShareFetchResponse fetch) {
            fetch.responses()
                    .forEach(topic -> topic.partitions()
                            .forEach(one -> delivery(
                                            gateways.topicName(topic.topicId()) + "-" + one.partitionIndex(),
                                            one.records())
                                    .ifPresent(all::add)));
        }
        if (!all.isEmpty()) {
            hasSingleRecord = numbering.isMeasuring();
            requests.clear();
        }
        return all;
    }

    private static Optional<Journal.Delivery> delivery(String partition, @Nullable Records records) {
        try {
            List<RecordBatch> batches = batches(records);
            return batches.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Journal.Delivery(
                            partition,
                            batches.getFirst().baseOffset(),
                            batches.getFirst().lastOffset(),
                            batches.getLast().lastOffset()));
        } catch (CorruptBatchException e) {
            // A test has damaged the log. The application gets these bytes and has to deal with them.
            return Optional.of(new Journal.Delivery(partition, -1, Long.MAX_VALUE, -1));
        }
    }

    /** Returns the number of records, without the markers of transactions. */
    static long count(@Nullable Records batches) {
        try {
            return batches(batches).stream().mapToLong(RecordBatch::recordCount).sum();
        } catch (CorruptBatchException e) {
            return 1;
        }
    }

    /** Returns the batches without the markers of transactions. */
    static List<RecordBatch> batches(@Nullable Records records) {
        List<RecordBatch> batches = new ArrayList<>();
        try {
            for (RecordBatch batch : records == null ? List.<RecordBatch>of() : RecordBatches.of(records.toByteBuf())) {
                if (!batch.isControl()) {
                    batches.add(batch);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Records in memory could not be read", e);
        }
        return batches;
    }
}
