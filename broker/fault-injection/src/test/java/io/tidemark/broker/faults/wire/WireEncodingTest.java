package io.tidemark.broker.faults.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.disk.PageCacheAction;
import io.tidemark.broker.disk.RemoteAccess;
import io.tidemark.broker.disk.Residencies;
import io.tidemark.broker.faults.control.BrokerCommand;
import io.tidemark.broker.faults.control.BrokerCommand.AppendUnverified;
import io.tidemark.broker.faults.control.BrokerCommand.CallApi;
import io.tidemark.broker.faults.control.BrokerCommand.ControlPageCache;
import io.tidemark.broker.faults.control.BrokerCommand.InspectShareGroup;
import io.tidemark.broker.faults.control.BrokerCommand.MoveTiers;
import io.tidemark.broker.faults.control.BrokerCommand.NoticeCrash;
import io.tidemark.broker.faults.control.BrokerCommand.ReadMetrics;
import io.tidemark.broker.faults.control.BrokerCommand.ReadRemote;
import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.BrokerCommand.WatchClients;
import io.tidemark.broker.faults.control.FaultCommand;
import io.tidemark.broker.faults.control.FaultCommand.HealRemoteFault;
import io.tidemark.broker.faults.control.FaultCommand.InjectRemoteFault;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.faults.disk.DiskFault;
import io.tidemark.broker.faults.disk.RemoteFault;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.faults.network.ClientActivity.Fetched;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.faults.request.AnswerAction;
import io.tidemark.broker.faults.request.ConnectionAction;
import io.tidemark.broker.faults.request.DeliveryAction;
import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.broker.protocol.message.HeartbeatRequest;
import io.tidemark.broker.protocol.message.HeartbeatResponse;
import io.tidemark.broker.types.Metric;
import io.tidemark.broker.types.PageResidency;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.broker.types.ShareDeliveries;
import io.tidemark.broker.types.ShareDeliveries.InFlight;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WireEncodingTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);
    private static final RequestScope SCOPE = new RequestScope(
            Set.of(ApiKey.PRODUCE, ApiKey.FETCH),
            Set.of("shop", "Zürich"),
            Set.of(1, 2),
            RequestScope.Senders.NODES,
            Set.of(3),
            "orders",
            5,
            "billing",
            "payments-1");
    private static final Trigger TRIGGER = new Trigger(3, 4, 0.25, -7, true, 2);

    static List<RequestAction> actions() {
        return List.of(
                new AnswerAction.Answer(ErrorCode.NOT_COORDINATOR, true),
                new AnswerAction.Duplicate(),
                new ConnectionAction.LoseAnswer(),
                new ConnectionAction.Mute(true),
                new ConnectionAction.Forget(350_000),
                new ConnectionAction.Drop(1_500),
                new ConnectionAction.Close(true),
                new FetchAction.WithholdRecords(77),
                new FetchAction.ReverseBatches(),
                new DeliveryAction.OneRecord(),
                new DeliveryAction.SmallBatches(),
                new DeliveryAction.Late(500),
                new ObserveAction(true),
                new TimingAction.Delay(10, 5, true),
                new TimingAction.Bandwidth(1_000_000),
                new TimingAction.Hold(false, true));
    }

    static List<DiskFault> diskFaults() {
        return List.of(
                new DiskFault.FailingWrites("orders-0"),
                new DiskFault.FailingReads(DiskFault.EVERY_FOLDER),
                new DiskFault.SlowWrites(20),
                new DiskFault.SlowFolder("a", 20),
                new DiskFault.SlowReads(20),
                new DiskFault.SlowLoading(20),
                new DiskFault.SlowColdReads(20),
                new DiskFault.LimitedSpace(4_096));
    }

    static List<NodeCommand<?>> commands() {
        List<NodeCommand<?>> plain = List.of(
                new TakeSnapshot(),
                new TakeSnapshot("orders", 3),
                new ReadMetrics(null),
                new ReadMetrics(new TopicPartition("orders", 3)),
                new WatchClients(),
                new CallApi(new HeartbeatRequest().setGroupId("billing").setMemberId("a")),
                new ControlPageCache(ORDERS, PageCacheAction.DROP),
                new AppendUnverified(ORDERS, ByteBuffer.wrap(new byte[] {1, 2, 3})),
                new InspectShareGroup("workers", true),
                new MoveTiers(new TopicPartition("orders", 1), 7, 5),
                new ReadRemote(new TopicPartition("orders", 1), 3),
                new InjectRemoteFault(1, new RemoteFault.Failing(Set.of(RemoteAccess.Operation.COPY))),
                new InjectRemoteFault(2, new RemoteFault.Slow(50)),
                new InjectRemoteFault(3, new RemoteFault.LostCopy(new TopicPartition("orders", 1), 4)),
                new HealRemoteFault(3),
                new NoticeCrash(2),
                new FaultCommand.HealRequestFault(8),
                new FaultCommand.ReleaseRequest(8, 9),
                new FaultCommand.RefuseConnections(true),
                new FaultCommand.YieldPorts(Set.of(9092, 9093)),
                new FaultCommand.IntroduceNode(2, Set.of(9092, 9093)),
                new FaultCommand.RouteLinks(Set.of(9092, 9093), "172.17.0.3"),
                new FaultCommand.HoldLinks(
                        4, LinkScope.between(List.of(1), List.of(2, 3)).on("replica-fetcher")),
                new FaultCommand.ReleaseLinks(4),
                new FaultCommand.DropHeldTraffic(2),
                new FaultCommand.HealDisk(),
                new FaultCommand.SkewClock(-60_000),
                new FaultCommand.SetClock(Long.MAX_VALUE, 5));
        return Stream.of(
                        plain.stream(),
                        actions().stream()
                                .map(action -> new FaultCommand.DeclareRequestFault(
                                        new RequestFaultSpec(6, SCOPE, TRIGGER, action))),
                        diskFaults().stream().map(fault -> new FaultCommand.InjectDiskFault(7, fault)))
                .flatMap(some -> some)
                .collect(Collectors.toList());
    }

    static List<NodeEvent> events() {
        return List.of(
                new NodeEvent.ReplicaChanged(ORDERS, new Uuid(1, 2), 7, true, 30, 20, 10),
                new NodeEvent.RecordsRemoved(ORDERS, new Uuid(1, 2)),
                new NodeEvent.LineLogged("WARN", "Log", "a long line ".repeat(10_000)),
                new NodeEvent.ClientRefused("AccessControl", "User:shop may not READ topic orders"),
                new NodeEvent.ClientConnected("shop"),
                new NodeEvent.ClientDisconnected("shop", null),
                new NodeEvent.ClientDisconnected("shop", "reset"),
                new NodeEvent.MessageObserved(
                        1, 2, "shop", ApiKey.FETCH, (short) 12, true, ByteBuffer.wrap(new byte[] {4, 5})),
                new NodeEvent.MetricsPushed("shop", ByteBuffer.wrap(new byte[] {1, 2, 3})),
                new NodeEvent.RequestFaultTriggered(6, 1, "PRODUCE", (short) 13, "shop", "topic orders"),
                new NodeEvent.LinkFaultTriggered(4, 1, -1, "fetch"),
                new NodeEvent.RemoteFaultTriggered(3),
                new NodeEvent.DiskFaultTriggered("full", "WRITE of orders-0/0.log"),
                new NodeEvent.ClientMessage(7, "shop", (short) 4, true, new HeartbeatRequest().setGroupId("billing")),
                new NodeEvent.ClientMessage(
                        7, "shop", (short) 4, false, new HeartbeatResponse().setErrorCode((short) 27)),
                new NodeEvent.NodeFailed(),
                new NodeEvent.FailureExplained("its disk is full"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void commandsSurviveARoundTrip(NodeCommand<?> command) {
        assertThat(roundTrip(CommandEncoding.COMMAND, command)).isEqualTo(command);
    }

    @ParameterizedTest
    @MethodSource("events")
    void eventsSurviveARoundTrip(NodeEvent event) {
        assertThat(roundTrip(EventEncoding.EVENT, event)).isEqualTo(event);
    }

    @Test
    void noSubtypeIsForgotten() {
        assertThat(typesOf(commands())).containsExactlyInAnyOrderElementsOf(setOfLeaves(NodeCommand.class));
        assertThat(typesOf(events())).containsExactlyInAnyOrderElementsOf(setOfLeaves(NodeEvent.class));
        assertThat(typesOf(actions())).containsExactlyInAnyOrderElementsOf(setOfLeaves(RequestAction.class));
        assertThat(typesOf(diskFaults())).containsExactlyInAnyOrderElementsOf(setOfLeaves(DiskFault.class));
    }

    /** Each command of a broker has a reply, except for the notice. */
    @Test
    void noReplyIsForgotten() {
        Set<Class<?>> replying = setOfLeaves(BrokerCommand.class);
        replying.remove(NoticeCrash.class);

        assertThat(CommandEncoding.REPLIES.keySet()).isEqualTo(replying);
    }

    @Test
    void repliesSurviveARoundTrip() {
        ReplicaSnapshot replica = new ReplicaSnapshot(
                ORDERS, new Uuid(1, 2), true, 7, List.of(1, 2), 30, 25, 5, 31, true, Map.of(2, 30L), 20);
        MetadataReport.Topic topic = new MetadataReport.Topic(
                "orders",
                new Uuid(1, 2),
                new TreeMap<>(
                        Map.of(3, new MetadataReport.Partition(List.of(1, 2, 3), List.of(1, 2), List.of(3), 1, 7, 9))));
        MetadataReport metadata = new MetadataReport(
                99,
                new TreeMap<>(Map.of(1, true, 2, false)),
                Map.of(1, 11L, 2, 12L),
                new TreeMap<>(Map.of("orders", topic)),
                Map.of(
                        new MetadataReport.Resource(MetadataReport.Resource.TOPIC, "orders"),
                        new TreeMap<>(Map.of("retention.ms", "5"))));
        NodeReport report = new NodeReport(1, metadata, Map.of(ORDERS, replica), 4);

        assertThat(roundTrip(CommandEncoding.replyTo(new TakeSnapshot()), report))
                .isEqualTo(report);
        assertThat(roundTrip(
                                CommandEncoding.replyTo(new ControlPageCache(ORDERS, PageCacheAction.LOOK)),
                                new Residencies(new TreeMap<>(Map.of("0.log", new PageResidency(1, 2))), true))
                        .files())
                .isEqualTo(Map.of("0.log", new PageResidency(1, 2)));
        assertThat(roundTrip(CommandEncoding.replyTo(new AppendUnverified(ORDERS, ByteBuffer.allocate(0))), 5L))
                .isEqualTo(5);
        List<ShareDeliveries> deliveries =
                List.of(new ShareDeliveries(ORDERS, 4, List.of(new InFlight(4, 9, (byte) 1, 2, "member"))));
        assertThat(roundTrip(CommandEncoding.replyTo(new InspectShareGroup("workers", false)), deliveries))
                .isEqualTo(deliveries);
        List<Metric> metrics = List.of(
                Metric.gauge("kafka.server", "ReplicaManager", "LeaderCount", 3),
                Metric.counter("kafka.server", "BrokerTopicMetrics", "BytesInPerSec", Map.of("topic", "orders"), 99));
        assertThat(roundTrip(CommandEncoding.replyTo(new ReadMetrics(null)), metrics))
                .isEqualTo(metrics);
        ClientActivity clients = new ClientActivity(
                7, "PRODUCE of shop", List.of(new ClientActivity.Connection("shop", "PRODUCE", Fetched.RECORDS)));
        assertThat(roundTrip(CommandEncoding.replyTo(new WatchClients()), clients))
                .isEqualTo(clients);
        ApiMessage response = new HeartbeatResponse().setErrorCode(ErrorCode.REBALANCE_IN_PROGRESS.code());
        assertThat(roundTrip(CommandEncoding.replyTo(new CallApi(new HeartbeatRequest())), response))
                .isEqualTo(response);
    }

    @Test
    void aConnectionCarriesMetadataOnlyWhenItHasChanged() {
        Encoding<NodeReport> node = new Replies().to(new TakeSnapshot());
        Encoding<NodeReport> test = new Replies().to(new TakeSnapshot());
        Encoding<NodeReport> connection = Encoding.of(node::write, test::read);
        NodeReport first = reportWithBroker(1);
        NodeReport otherAtSameOffset = reportWithBroker(2);

        NodeReport received = roundTrip(connection, first);

        assertThat(received).isEqualTo(first);
        assertThat(roundTrip(connection, first).metadata()).isSameAs(received.metadata());
        assertThat(roundTrip(connection, otherAtSameOffset)).isEqualTo(otherAtSameOffset);
    }

    private static NodeReport reportWithBroker(int brokerId) {
        return new NodeReport(
                1,
                new MetadataReport(99, new TreeMap<>(Map.of(brokerId, true)), Map.of(), new TreeMap<>(), Map.of()),
                Map.of(),
                -1);
    }

    @Test
    void residencyStaysMeasuredOrModelled() {
        var reply = CommandEncoding.replyTo(new ControlPageCache(ORDERS, PageCacheAction.LOOK));
        for (boolean isMeasured : List.of(true, false)) {
            assertThat(roundTrip(reply, new Residencies(new TreeMap<>(), isMeasured))
                            .areMeasured())
                    .isEqualTo(isMeasured);
        }
    }

    @Test
    void rejectsUnknownNumbers() {
        MessageReader unknown = new MessageReader(Unpooled.wrappedBuffer(new byte[] {99}));

        assertThatThrownBy(() -> CommandEncoding.COMMAND.read(unknown))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("Unknown command [99]");
    }

    private static <T> T roundTrip(Encoding<T> encoding, T value) {
        MessageWriter out = new MessageWriter();
        encoding.write(out, value);
        MessageReader in = new MessageReader(Unpooled.wrappedBuffer(out.toByteArray()));
        T read = encoding.read(in);
        assertThat(in.remaining()).as("bytes left").isZero();
        return read;
    }

    private static Set<Class<?>> typesOf(List<?> values) {
        return values.stream().map(Object::getClass).collect(Collectors.toSet());
    }

    private static Set<Class<?>> setOfLeaves(Class<?> sealed) {
        return leavesOf(sealed).collect(Collectors.toSet());
    }

    /** Returns the records that implement a sealed type, directly or not. */
    private static Stream<Class<?>> leavesOf(Class<?> sealed) {
        return sealed.isSealed()
                ? Arrays.stream(sealed.getPermittedSubclasses()).flatMap(WireEncodingTest::leavesOf)
                : Stream.of(sealed);
    }
}
