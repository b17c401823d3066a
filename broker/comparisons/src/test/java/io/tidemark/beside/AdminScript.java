package io.tidemark.beside;

import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import io.tidemark.broker.protocol.message.DescribeGroupsResponse;
import io.tidemark.broker.protocol.message.FindCoordinatorResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateRequest;
import io.tidemark.broker.protocol.message.SaslAuthenticateResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.pollinterval.PollInterval;

/** Sends the requests of files to one broker, and records its answers. */
public final class AdminScript implements AutoCloseable {
    /** Has five records, the first of which is at this time, and each other one a second after the one before. */
    static final String TOPIC_WITH_RECORDS = "records";

    static final long FIRST_TIMESTAMP_MS = 1_790_000_000_000L;

    /** Polls soon, but does not keep a busy machine busy. */
    public static final PollInterval BACKOFF = (count, previous) -> Duration.ofMillis(Math.min(50, 2L * count * count));

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int GROUP = 32;

    private final DataFolder folder;
    private final String markerGroup;
    private final Map<String, RawConnection> connections = new HashMap<>();
    private boolean isBehind;
    private int marker = 1_000;

    AdminScript(DataFolder folder) {
        this(folder, "marker");
    }

    /** @param markerGroup a name that no other script for the same broker has */
    public AdminScript(DataFolder folder, String markerGroup) {
        this.markerGroup = markerGroup;
        this.folder = folder;
    }

    /** Creates the topics of the coordinators, and one with records. */
    void prepare() throws IOException {
        for (String coordinator : List.of(
                "keyType: 0, coordinatorKeys: ['any']",
                "keyType: 1, coordinatorKeys: ['any']",
                "keyType: 2, coordinatorKeys: ['any:AAAAAAAAAAAAAAAAAAAAAQ:0']")) {
            await("a coordinator").atMost(LIMIT).until(() -> {
                ApiMessage answer = ask(ApiKey.FIND_COORDINATOR, "{" + coordinator + "}");
                return ((FindCoordinatorResponse) answer).coordinators().get(0).errorCode() == 0;
            });
        }
        await("the transaction coordinator").atMost(LIMIT).until(() -> {
            ApiMessage answer = ask(ApiKey.INIT_PRODUCER_ID, "{transactionalId: 'first', transactionTimeoutMs: 60000}");
            return ((InitProducerIdResponse) answer).errorCode() == 0;
        });
        await("the group coordinator").atMost(LIMIT).until(() -> {
            ApiMessage answer = ask(ApiKey.DESCRIBE_GROUPS, "{groups: ['any']}");
            return ((DescribeGroupsResponse) answer).groups().get(0).errorCode() == ErrorCode.GROUP_ID_NOT_FOUND.code();
        });
        ask(
                ApiKey.CREATE_TOPICS,
                "{topics: [{name: '" + TOPIC_WITH_RECORDS
                        + "', numPartitions: 1, replicationFactor: 1, configs: [{name: 'retention.ms', value: '-1'}]}]}");
        awaitChanges();
        RecordBatchBuilder records = new RecordBatchBuilder();
        for (int i = 0; i < 5; i++) {
            records.add(FIRST_TIMESTAMP_MS + 1_000L * i, null, new byte[10]);
        }
        connection("")
                .ask(
                        ApiKey.PRODUCE,
                        9,
                        new ProduceRequest()
                                .setAcks((short) 1)
                                .setTimeoutMs(30_000)
                                .setTopicData(List.of(new ProduceRequest.TopicProduceData()
                                        .setName(TOPIC_WITH_RECORDS)
                                        .setPartitionData(List.of(new ProduceRequest.PartitionProduceData()
                                                .setRecords(new BufferRecords(records.build())))))));
    }

    /** Sends the requests of a file one after the other. */
    Answers run(List<AdminRequest> requests) throws Exception {
        Answers recorded = new Answers();
        ComparableAnswers answers = answers();
        for (AdminRequest request : requests) {
            if (isBehind && !request.changesMetadata()) {
                awaitChanges();
            }
            isBehind |= request.changesMetadata();
            recorded.add(
                    request.step(),
                    () -> answers.text(
                            request.api(),
                            send(
                                    request.sender(),
                                    request.api(),
                                    request.version(),
                                    answers.withIds(request.fields()))));
        }
        return recorded;
    }

    /** Sends a request. {@link AdminRequest} explains the parameters. */
    public ApiMessage send(String sender, ApiKey api, int version, String fields) throws IOException {
        ApiMessage message = MessageJson.read(fields, api.newRequest());
        RawConnection connection = connection(sender);
        try {
            return connection.ask(api, version, message);
        } catch (IOException e) {
            connections.remove(sender);
            connection.close();
            throw e;
        }
    }

    /** Sends a request of the newest version. */
    public ApiMessage ask(ApiKey api, String fields) throws IOException {
        return connection("").ask(api, api.maxStableVersion(), MessageJson.read(fields, api.newRequest()));
    }

    /**
     * Waits until the broker has applied all changes of the metadata. It may show a change before all its parts have
     * applied it, but it applies one change after the other. So this method changes something, waits until the broker
     * shows it, and does the same again.
     */
    public void awaitChanges() throws IOException {
        for (int i = 0; i < 2; i++) {
            String value = String.valueOf(++marker);
            ask(
                    ApiKey.INCREMENTAL_ALTER_CONFIGS,
                    "{resources: [{resourceType: " + GROUP + ", resourceName: '" + markerGroup
                            + "', configs: [{name: 'streams.initial.rebalance.delay.ms', value: '" + value + "'}]}]}");
            await("a change of the metadata")
                    .atMost(LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInSameThread()
                    .pollInterval(BACKOFF)
                    .until(() -> shownMarker().equals(value));
        }
        isBehind = false;
    }

    private String shownMarker() throws IOException {
        ApiMessage answer = ask(
                ApiKey.DESCRIBE_CONFIGS,
                "{resources: [{resourceType: " + GROUP + ", resourceName: '" + markerGroup
                        + "', configurationKeys: ['streams.initial.rebalance.delay.ms']}]}");
        return String.valueOf(((DescribeConfigsResponse) answer)
                .results()
                .get(0)
                .configs()
                .get(0)
                .value());
    }

    private RawConnection connection(String sender) throws IOException {
        RawConnection open = connections.get(sender);
        if (open != null) {
            return open;
        }
        RawConnection connection = new RawConnection(
                switch (sender) {
                    case "" -> folder.bootstrapServers();
                    case "controller" -> folder.controllerAddress();
                    default -> folder.address(AdminServer.SASL);
                });
        connections.put(sender, connection);
        if (!sender.isEmpty() && !sender.equals("controller")) {
            logIn(connection, sender);
        }
        return connection;
    }

    private static void logIn(RawConnection connection, String user) throws IOException {
        connection.ask(
                ApiKey.SASL_HANDSHAKE, 1, MessageJson.read("{mechanism: 'PLAIN'}", ApiKey.SASL_HANDSHAKE.newRequest()));
        byte[] token = ("\0" + user + "\0" + user + "-secret").getBytes(StandardCharsets.UTF_8);
        ApiMessage answer =
                connection.ask(ApiKey.SASL_AUTHENTICATE, 2, new SaslAuthenticateRequest().setAuthBytes(token));
        if (((SaslAuthenticateResponse) answer).errorCode() != 0) {
            throw new IllegalStateException("The login of " + user + " failed: " + answer);
        }
    }

    @Override
    public void close() throws IOException {
        for (RawConnection connection : connections.values()) {
            connection.close();
        }
    }

    /** Returns a new, empty set of names for the ids of this broker. */
    public ComparableAnswers answers() {
        return new ComparableAnswers(folder.path().toString());
    }
}
