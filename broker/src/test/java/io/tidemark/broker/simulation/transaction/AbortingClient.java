package io.tidemark.broker.simulation.transaction;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddOffsetsToTxnResponse;
import io.tidemark.broker.protocol.message.EndTxnResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.simulation.client.CoordinatorClient;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.transaction.TransactionalRequests.Owner;
import io.tidemark.broker.simulation.world.SimulatedCluster;
import io.tidemark.broker.simulation.world.World;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A producer for scenarios. It aborts transactions of version 1 that have a partition, but no records. */
public final class AbortingClient extends CoordinatorClient {
    private static final String ID = "aborting";

    private final TransactionalRequests requests = new TransactionalRequests(ID, false);
    private final TransactionOracle transactionOracle;
    private final String topic;
    private Owner owner = Owner.NOBODY;
    private boolean isAsking;

    public AbortingClient(World world, ClusterOracle oracle, SimulatedCluster cluster, String topic) {
        super(world, oracle, cluster.newClientMachine(), cluster.brokers().size());
        this.topic = topic;
        transactionOracle = new TransactionOracle(world, oracle, topic, false);
        oracle.checkAlso(transactionOracle);
    }

    @Override
    public void start() {
        call(
                requests.initialize(60_000, owner),
                TransactionalRequests.INIT_PRODUCER_ID,
                response -> ErrorCode.forCode(((InitProducerIdResponse) response).errorCode()),
                response -> {
                    InitProducerIdResponse given = (InitProducerIdResponse) response;
                    owner = new Owner(given.producerId(), given.producerEpoch());
                });
    }

    public void abortOffsets() {
        call(
                requests.addOffsets(owner, "group"),
                TransactionalRequests.ADD_OFFSETS,
                response -> ErrorCode.forCode(((AddOffsetsToTxnResponse) response).errorCode()),
                response -> abort());
    }

    public void abortPartition() {
        call(
                requests.add(owner, topic, List.of(0)),
                TransactionalRequests.ADD_PARTITIONS,
                TransactionalRequests::errorOfAdd,
                response -> abort());
    }

    /** Returns whether all requests are answered and the last transaction is complete. */
    public boolean isAtRest() {
        return !isAsking && transactionOracle.missing().isEmpty();
    }

    private void abort() {
        transactionOracle.onAbortAsked(ID, owner);
        call(
                requests.end(owner, false),
                requests.endVersion(),
                response -> ErrorCode.forCode(((EndTxnResponse) response).errorCode()),
                response -> {});
    }

    private void call(
            ApiMessage request, int version, Function<ApiMessage, ErrorCode> errorOf, Consumer<ApiMessage> then) {
        isAsking = true;
        ask(
                new Question(KeyType.TRANSACTION, ID, version, () -> request, errorOf, world.nowUs()),
                (error, response) -> {
                    if (error != ErrorCode.NONE) {
                        oracle.onUnexpected(machine.id(), request + " failed with " + error);
                    }
                    isAsking = false;
                    then.accept(response);
                });
    }
}
