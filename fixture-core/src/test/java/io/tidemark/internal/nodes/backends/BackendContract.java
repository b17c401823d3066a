package io.tidemark.internal.nodes.backends;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.FaultCommand.DeclareRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.HealDisk;
import io.tidemark.broker.faults.control.FaultCommand.HealRequestFault;
import io.tidemark.broker.faults.control.FaultCommand.InjectDiskFault;
import io.tidemark.broker.faults.control.FaultCommand.RefuseConnections;
import io.tidemark.broker.faults.control.FaultCommand.ReleaseRequest;
import io.tidemark.broker.faults.control.FaultCommand.SkewClock;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeEvent.ClientConnected;
import io.tidemark.broker.faults.event.NodeEvent.DiskFaultTriggered;
import io.tidemark.broker.faults.event.NodeEvent.ReplicaChanged;
import io.tidemark.broker.faults.event.NodeEvent.RequestFaultTriggered;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import io.tidemark.broker.faults.request.AnswerAction;
import io.tidemark.broker.faults.request.RequestAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.network.PortReservation;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreateTopicsRequest;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.tidemark.broker.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.nodes.connection.ExactRequest;
import io.tidemark.requests.KafkaRequests;
import io.tidemark.requests.RequestAnswer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands and events that every backend supports, tested with a cluster of one node. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BackendContract {
    private static final String HOST = "127.0.0.1";
    private static final int NODE = 1;
    private static final int TIMEOUT_MS = 20_000;
    /** A container takes long to start on a busy machine. */
    private static final int START_TIMEOUT_MS = 60_000;

    private static final ErrorCode ERROR = ErrorCode.POLICY_VIOLATION;

    /** Requests that the node answers with another error, as it knows no such group. */
    private static final RequestScope HEARTBEATS = RequestScope.CLIENTS.on(Set.of(ApiKey.HEARTBEAT));

    private final Reports reports = new Reports();
    private PortReservation clients;
    private PortReservation controllers;
    private NodeRunner backend;
    private BackendNode node;

    abstract NodeRunner backend();

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        clients = PortReservation.reserve(HOST, 0);
        controllers = PortReservation.reserve(HOST, 0);
        Map<String, String> properties = Map.of(
                BrokerConfigs.PROCESS_ROLES,
                "broker,controller",
                BrokerConfigs.NODE_ID,
                String.valueOf(NODE),
                BrokerConfigs.LISTENERS,
                "PLAINTEXT://" + HOST + ":" + clients.port() + ",CONTROLLER://" + HOST + ":" + controllers.port(),
                BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP,
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                BrokerConfigs.CONTROLLER_LISTENER_NAMES,
                "CONTROLLER",
                BrokerConfigs.CONTROLLER_QUORUM_VOTERS,
                NODE + "@" + HOST + ":" + controllers.port(),
                BrokerConfigs.LOG_DIRS,
                folder.resolve("node").toString());
        backend = backend();
        node = backend.create(NodeSpec.of(NODE, properties, 42), reports);
        // In effect from the start on.
        declare(1, Trigger.always(42), HEARTBEATS.fromClients(Set.of("nobody")), new AnswerAction.Answer(ERROR, false));
        node.start().get(START_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        createTopic();
    }

    @AfterAll
    void end() throws IOException {
        node.kill();
        backend.releaseCluster();
        clients.close();
        controllers.close();
    }

    private void createTopic() throws Exception {
        CreatableTopic orders = new CreatableTopic()
                .setName("orders")
                .setNumPartitions(1)
                .setReplicationFactor((short) 1)
                .setConfigs(List.of(new CreatableTopicConfig()
                        .setName("message.timestamp.type")
                        .setValue("LogAppendTime")));
        send(new CallApi(new CreateTopicsRequest().setTimeoutMs(TIMEOUT_MS).setTopics(List.of(orders))));
        await("partition")
                .atMost(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .until(() -> send(new TakeSnapshot()).partition("orders", 0) != null);
    }

    private <R> R send(NodeCommand<R> command) throws Exception {
        return node.send(command).get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns all events until now. Those of another process may arrive after an answer that the node sent later. */
    private List<NodeEvent> reported() throws Exception {
        node.awaitEvents().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        return reports.events;
    }

    private void declare(long id, Trigger trigger, RequestScope scope, RequestAction action) throws Exception {
        send(new DeclareRequestFault(new RequestFaultSpec(id, scope, trigger, action)));
    }

    private CompletableFuture<ErrorCode> heartbeat() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return ask(ExactRequest.of(new HeartbeatRequest().setGroupId("billing"), null))
                        .error();
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
    }

    private RequestAnswer ask(ExactRequest request) throws IOException {
        return request.send(NODE, HOST + ":" + clients.port(), TIMEOUT_MS);
    }

    private ProduceResponse.PartitionProduceResponse produce() throws Exception {
        ExactRequest request = ExactRequest.of(KafkaRequests.produce("orders", 0, -1, -1, -1, "value"), 12);
        return ask(request)
                .as(ProduceResponse.class)
                .responses()
                .get(0)
                .partitionResponses()
                .get(0);
    }

    @Test
    void aSnapshotHasTheMetadataAndTheReplicas() throws Exception {
        NodeReport report = send(new TakeSnapshot());

        assertThat(report.metadata().isActive(NODE)).isTrue();
        assertThat(report.metadata().topic("orders").partition(0).leader()).isEqualTo(NODE);
        assertThat(report.metadata().configsOfTopic("orders")).containsKey("message.timestamp.type");
        assertThat(report.partition("orders", 0).isLeader()).isTrue();
        assertThat(report.controllerEpoch()).isPositive();
    }

    @Test
    void aRequestWaitsUntilItIsDecidedWhetherALimitedFaultApplies() throws Exception {
        declare(2, Trigger.always(42).most(1), HEARTBEATS, new AnswerAction.Answer(ERROR, false));
        CompletableFuture<Boolean> first = reports.nextAnswer();
        CompletableFuture<ErrorCode> refused = heartbeat();
        await("question")
                .atMost(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .until(() -> reports.questions.contains(new TriggerQuestion(2)));
        assertThat(refused).isNotDone();

        first.complete(true);

        assertThat(refused.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isEqualTo(ERROR);
        assertThat(reported())
                .contains(new RequestFaultTriggered(
                        2,
                        RequestFaultTriggered.NOT_HELD,
                        "HEARTBEAT",
                        ApiKey.HEARTBEAT.maxStableVersion(),
                        ExactRequest.CLIENT_ID,
                        ""));
        reports.nextAnswer().complete(false);
        assertThat(heartbeat().get(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isNotEqualTo(ERROR);
        send(new HealRequestFault(2));
    }

    @Test
    void aHeldRequestContinuesWhenItIsReleased() throws Exception {
        declare(3, Trigger.always(42), HEARTBEATS, new TimingAction.Hold(true, false));
        CompletableFuture<ErrorCode> held = heartbeat();
        await("hold")
                .atMost(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .until(() -> reports.heldRequestOf(3) != RequestFaultTriggered.NOT_HELD);
        assertThat(held).isNotDone();

        send(new ReleaseRequest(3, reports.heldRequestOf(3)));

        assertThat(held.get(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isNotEqualTo(ErrorCode.NONE);
        send(new HealRequestFault(3));
    }

    @Test
    void refusesConnectionsAndAcceptsThemAgain() throws Exception {
        send(new RefuseConnections(true));
        assertThatIOException().isThrownBy(this::produce);

        send(new RefuseConnections(false));

        assertThat(produce().errorCode()).isZero();
    }

    @Test
    void reportsClientsAndReplicas() throws Exception {
        long offset = produce().baseOffset();

        assertThat(reported()).contains(new ClientConnected(ExactRequest.CLIENT_ID));
        await("replica")
                .atMost(TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .until(() -> reports.events.stream()
                        .anyMatch(event -> event instanceof ReplicaChanged change
                                && change.partition().equals(new TopicPartition("orders", 0))
                                && change.logEndOffset() == offset + 1));
    }

    @Test
    void reportsTriggeredFaultsOfItsDisk() throws Exception {
        send(new InjectDiskFault(1, new DiskFault.SlowWrites(1)));

        assertThat(produce().errorCode()).isZero();

        assertThat(reported()).anyMatch(event -> event instanceof DiskFaultTriggered);
        send(new HealDisk());
    }

    @Test
    void hasAWrongClock() throws Exception {
        long nowMs = System.currentTimeMillis();
        send(new SkewClock(TimeUnit.HOURS.toMillis(1)));

        assertThat(produce().logAppendTimeMs()).isGreaterThanOrEqualTo(nowMs + TimeUnit.HOURS.toMillis(1));

        send(new SkewClock(0));
    }

    /** Records what the node reports. Each question is answered by the future that the test has prepared. */
    private static final class Reports implements NodeListener {
        final List<NodeEvent> events = new CopyOnWriteArrayList<>();
        final List<TriggerQuestion> questions = new CopyOnWriteArrayList<>();
        private volatile CompletableFuture<Boolean> answer = new CompletableFuture<>();

        CompletableFuture<Boolean> nextAnswer() {
            answer = new CompletableFuture<>();
            return answer;
        }

        long heldRequestOf(long faultId) {
            return events.stream()
                    .filter(event -> event instanceof RequestFaultTriggered triggered && triggered.faultId() == faultId)
                    .mapToLong(event -> ((RequestFaultTriggered) event).heldRequestId())
                    .findFirst()
                    .orElse(RequestFaultTriggered.NOT_HELD);
        }

        @Override
        public void onEvent(NodeEvent event) {
            events.add(event);
        }

        @Override
        public CompletableFuture<Boolean> onQuestion(TriggerQuestion question) {
            questions.add(question);
            return answer;
        }
    }
}
