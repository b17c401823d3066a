package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.simulation.client.CoordinatorClient;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Owner;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Part;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * The base class of clients with a transactional id. It has the client's producer id and epoch. After the client was
 * fenced by another one, it sends some more requests, which the brokers must reject.
 */
abstract class FenceableClient extends CoordinatorClient {
    private static final long PROBE_PATIENCE_US = World.SECOND;

    final TransactionOracle transactionOracle;
    final TransactionalId id;
    final TransactionOptions options;
    final String topic;
    final TransactionalRequests requests;

    /** The next sequence number of each partition. */
    final Map<Integer, Integer> sequences = new TreeMap<>();

    Owner owner = Owner.NOBODY;

    FenceableClient(
            World world,
            ClusterOracle oracle,
            TransactionOracle transactionOracle,
            SimulatedMachine machine,
            int brokers,
            TransactionalId id,
            TransactionOptions options,
            String topic) {
        super(world, oracle, machine, brokers);
        this.transactionOracle = transactionOracle;
        this.id = id;
        this.options = options;
        this.topic = topic;
        this.requests = new TransactionalRequests(id.name(), options.hasImplicitPartitions());
    }

    /** Called when the client drops its transaction without ending it. */
    abstract void onGoing();

    /** Returns whether the client starts no new transactions. */
    abstract boolean isEnding();

    final Question question(
            KeyType keyType, int version, Supplier<ApiMessage> request, Function<ApiMessage, ErrorCode> errorOf) {
        String key = keyType == KeyType.GROUP ? id.group() : id.name();
        return new Question(keyType, key, version, request, errorOf, world.nowUs());
    }

    /** Sets the producer id and epoch. Sequence numbers start at 0 again in each epoch. */
    final void own(Owner now) {
        if (!now.equals(owner)) {
            sequences.clear();
        }
        owner = now;
    }

    final void unexpected(String what, ErrorCode error) {
        transactionOracle.onUnexpected(machine.id(), id, what + " of " + id + ", " + owner + ", failed with " + error);
        go();
    }

    // --- after it was fenced

    final void fenced() {
        note("IS FENCED");
        onGoing();
        if (owner.equals(Owner.NOBODY)) {
            go();
        } else {
            probe(random.nextInt(0, 4));
        }
    }

    /** Sends requests with the fenced epoch, and checks that they are rejected. */
    private void probe(int more) {
        if (more == 0 || isGone() || isEnding()) {
            go();
            return;
        }
        Runnable then = () -> later(random.nextLong(1, 300), () -> probe(more - 1));
        switch (random.nextInt(5)) {
            case 0 ->
                probeWrite(
                        owner,
                        new ArrayList<>(topic(topic).leaders.keySet()),
                        (part, sentUs) ->
                                transactionOracle.onSuccess(machine.id(), id, owner, sentUs, "writes " + part.values()),
                        then);
            case 1 ->
                probeAsk(
                        question(
                                KeyType.TRANSACTION,
                                requests.endVersion(),
                                () -> requests.end(owner, true),
                                response -> ErrorCode.forCode(((EndTxnResponse) response).errorCode())),
                        sentUs -> taken("[INV-47] A commit"),
                        then);
            case 2 ->
                probeAsk(
                        question(
                                KeyType.TRANSACTION,
                                TransactionalRequests.ADD_PARTITIONS,
                                () -> requests.add(owner, topic, List.of(0)),
                                TransactionalRequests::errorOfAdd),
                        sentUs -> taken("[INV-48] A partition"),
                        then);
            case 3 ->
                probeAsk(
                        question(
                                KeyType.TRANSACTION,
                                TransactionalRequests.INIT_PRODUCER_ID,
                                () -> requests.initialize(options.timeoutMs, owner),
                                response -> ErrorCode.forCode(((InitProducerIdResponse) response).errorCode())),
                        sentUs -> taken("[INV-48] The old epoch"),
                        then);
            default ->
                probeAsk(
                        question(
                                KeyType.GROUP,
                                requests.offsetCommitVersion(),
                                () -> requests.commitOffset(owner, id.group(), "", topic, 1_000_000),
                                TransactionalRequests::errorOfCommit),
                        // Like a write, this may arrive before the marker that fences the producer in that partition.
                        sentUs -> onOffsetsAccepted(owner, sentUs),
                        then);
        }
    }

    /** Checks that offsets were not accepted from a fenced producer, unless the marker that fences it may be lost. */
    final void onOffsetsAccepted(Owner asking, long sentUs) {
        if (!transactionOracle.hasLostOffsets(id)) {
            transactionOracle.onSuccess(machine.id(), id, asking, sentUs, "commits offsets");
        }
    }

    private void taken(String what) {
        transactionOracle.onUnexpected(
                machine.id(), id, what + " of " + id + ", " + owner + ", was accepted after it was fenced");
    }

    private void probeAsk(Question question, LongConsumer onTaken, Runnable then) {
        question.patienceUs = PROBE_PATIENCE_US;
        ask(question, (error, response) -> {
            if (error == ErrorCode.NONE) {
                onTaken.accept(question.sentUs);
            }
            then.run();
        });
    }

    final void probeWrite(Owner writing, List<Integer> partitions, ObjLongConsumer<Part> onTaken, Runnable then) {
        Topic known = topic(topic);
        int partition = partitions.isEmpty() ? -1 : partitions.get(random.nextInt(partitions.size()));
        int leader = known.leader(partition);
        if (leader < 0 || writing.producerEpoch() < 0) {
            then.run();
            return;
        }
        int sequence = writing.equals(owner) ? sequences.getOrDefault(partition, 0) : 0;
        Part part = new Part(
                partition, sequence, transactionOracle.onBegin(id, writing).newValues(1));
        long sentUs = world.nowUs();
        ApiMessage request = requests.produce(
                world, writing, topic, known.id, List.of(part), machine.clock().wallTimeMs());
        send(
                leader,
                request,
                requests.produceVersion(),
                response -> {
                    ProduceResponse answer = (ProduceResponse) response;
                    // A partition that has lost a marker takes the transaction for open, and does not verify the write
                    // (Kafka's UnifiedLog.maybeStartTransactionVerification).
                    if (answer.responses().get(0).partitionResponses().get(0).errorCode() == 0
                            && !transactionOracle.hasLostRecords(partition)) {
                        onTaken.accept(part, sentUs);
                    }
                    then.run();
                },
                then);
    }

    /** Stops the client without ending its transaction or notifying a broker. */
    final void go() {
        onGoing();
        stop();
        id.onInstanceStopped();
    }

    final void note(String what) {
        world.trace().note(world.nowUs(), machine.id(), what + ", " + id + ", " + owner, 0, 0);
    }
}
