package io.tidemark.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.acl.ResourceType;
import io.tidemark.broker.overload.RawClient;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DeleteTopicsRequest;
import io.tidemark.broker.protocol.message.DescribeGroupsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.ListOffsetsRequest;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sends random requests of every API and version to both kinds of listener. Kafka's classes encode them and decode the
 * responses. {@code -Dio.tidemark.sweep.seed} selects other requests, and {@code -Dio.tidemark.sweep.requests} their number for
 * each version.
 */
class RequestSweepIT extends GuardedNodeFixture {
    private static final long SEED = Long.getLong("io.tidemark.sweep.seed", 1);
    private static final int REQUESTS = Integer.getInteger("io.tidemark.sweep.requests", 8);

    /** The name of a topic, a group and a transactional id on which the client never has a right. */
    private static final String HIDDEN = "hidden";

    private static final Pattern NAMES_HIDDEN =
            Pattern.compile("\\b(name|topic|topicName|groupId|transactionalId)='" + HIDDEN);

    /** The APIs that need no right, or that leave out what the client may not see. */
    private static final Set<ApiKeys> OPEN = Set.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKeys.PUSH_TELEMETRY,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.LIST_GROUPS,
            ApiKeys.LIST_TRANSACTIONS);

    private final Map<String, Uuid> topics = new TreeMap<>();

    /** The first fault of each API. */
    private final Map<ApiKeys, String> faults = new TreeMap<>();

    private record Exchange(String listener, ApiKeys api, short version, String request, String response) {}

    @ParameterizedTest
    @ValueSource(strings = {"", "metadata.version=3.3-IV3"})
    void everyRequestGetsAResponse(String features) throws Exception {
        prepare(features);

        sweep(SUPER_USER, false, exchange -> true);
    }

    @Test
    void everyRequestToABrokerThatLeadsNothingGetsAResponse() throws Exception {
        prepare("");
        useSecondBroker();

        sweep(SUPER_USER, false, exchange -> true);
    }

    @Test
    void clientWithoutRightsIsRefusedEverything() throws Exception {
        prepare("");

        sweep(CLIENT, true, exchange -> isOpen(exchange) || isRefused(exchange));
    }

    @Test
    void rightsOnOneNameNeitherShowNorChangeAnother() throws Exception {
        prepare("");
        for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            allow(AclOperation.ALL, type, ORDERS);
        }
        String id = String.valueOf(topics.get(HIDDEN));
        List<Object> before = hiddenState();

        sweep(CLIENT, false, exchange -> !reveals(exchange, id));

        assertThat(hiddenState()).isEqualTo(before);
    }

    @Test
    void nameOfAnAllowedTopicDoesNotCoverTheIdOfAnother() throws Exception {
        start("");
        allow(AclOperation.DESCRIBE, ResourceType.TOPIC, ORDERS);
        var topic = new MetadataRequest.MetadataRequestTopic().setName(ORDERS).setTopicId(createTopic(HIDDEN));

        var response = call(connect(BROKER, CLIENT), 12, new MetadataRequest().setTopics(List.of(topic)));

        assertThat(errors(response)).containsExactly(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        assertThat(response.toString()).doesNotContain(HIDDEN);
    }

    @Test
    void idOfAnAllowedTopicDoesNotCoverTheNameOfAnother() throws Exception {
        start("");
        allow(AclOperation.DELETE, ResourceType.TOPIC, ORDERS);
        var topic = new DeleteTopicsRequest.DeleteTopicState().setName(HIDDEN).setTopicId(ordersId);
        var request = new DeleteTopicsRequest().setTimeoutMs(30_000).setTopics(List.of(topic));

        var response = call(connect(BROKER, CLIENT), 6, request);

        assertThat(errors(response)).containsExactly(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    private static boolean isOpen(Exchange exchange) {
        return OPEN.contains(exchange.api)
                || (exchange.api == ApiKeys.DESCRIBE_CLUSTER && exchange.listener.equals(BROKER));
    }

    private static boolean isRefused(Exchange exchange) {
        List<ErrorCode> errors = errors(exchange.response);
        if (exchange.api == ApiKeys.DESCRIBE_LOG_DIRS && exchange.version < 3) {
            // These versions have no field for the error.
            return exchange.response.contains("results=[]");
        }
        if (exchange.api == ApiKeys.FETCH && exchange.response.contains("responses=[]")) {
            return !errors.isEmpty() || exchange.version < 7;
        }
        return !errors.isEmpty()
                && errors.stream().allMatch(error -> error.name().endsWith("AUTHORIZATION_FAILED"));
    }

    /** Returns whether a response has a hidden name or topic id that the request does not have. */
    private static boolean reveals(Exchange exchange, String hiddenId) {
        return (NAMES_HIDDEN.matcher(exchange.response).find() && !exchange.request.contains(HIDDEN))
                || (exchange.response.contains(hiddenId) && !exchange.request.contains(hiddenId));
    }

    private void prepare(String features) throws Exception {
        start(features);
        startCoordinators();
        topics.put(ORDERS, ordersId);
        topics.put(HIDDEN, createTopic(HIDDEN));
        var offset = new OffsetCommitRequest.OffsetCommitRequestTopic()
                .setName(HIDDEN)
                .setPartitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition().setCommittedOffset(77)));
        for (String name : topics.keySet()) {
            repeat(8, new OffsetCommitRequest().setGroupId(name).setTopics(List.of(offset)));
            repeat(4, new InitProducerIdRequest().setTransactionalId(name).setTransactionTimeoutMs(60_000));
        }
    }

    private List<Object> hiddenState() throws Exception {
        var end = new ListOffsetsRequest.ListOffsetsTopic()
                .setName(HIDDEN)
                .setPartitions(List.of(new ListOffsetsRequest.ListOffsetsPartition().setTimestamp(-1)));
        return List.of(
                call(
                        admin,
                        9,
                        new MetadataRequest()
                                .setTopics(List.of(new MetadataRequest.MetadataRequestTopic().setName(HIDDEN)))),
                call(admin, 7, new ListOffsetsRequest().setReplicaId(-1).setTopics(List.of(end))),
                call(admin, 7, new OffsetFetchRequest().setGroupId(HIDDEN).setTopics(null)),
                call(admin, 5, new DescribeGroupsRequest().setGroups(List.of(HIDDEN))),
                call(admin, 0, new DescribeTransactionsRequest().setTransactionalIds(List.of(HIDDEN))));
    }

    private void sweep(String user, boolean isComplete, Predicate<Exchange> isRight) throws IOException {
        RandomRequests requests = new RandomRequests(SEED, topics, node.port(), isComplete);
        for (ApiKeys api : apis()) {
            for (String listener : List.of(BROKER, CONTROLLER)) {
                if ((listener.equals(BROKER) ? ApiKeys.brokerApis() : ApiKeys.controllerApis()).contains(api)) {
                    try (RawClient client = connect(listener, user)) {
                        sweep(client, listener, api, requests, isRight);
                    }
                }
            }
        }
        assertThat(node.broker().fault()).isNull();
        assertThat(faults.values()).as("faults with seed %d", SEED).isEmpty();
    }

    private void sweep(
            RawClient client, String listener, ApiKeys api, RandomRequests requests, Predicate<Exchange> isRight) {
        for (short version = api.oldestVersion(); version <= api.latestVersion(false); version++) {
            for (int i = 0; i < REQUESTS; i++) {
                Struct request = requests.next(api, version);
                String sent = api + " v" + version + " on " + listener + ": " + request;
                try {
                    String response = send(client, new RequestHeader(api, version, "sweep", i), request);
                    if (hasFailed(api, response)
                            || !isRight.test(new Exchange(listener, api, version, request.toString(), response))) {
                        faults.putIfAbsent(api, sent + " gets " + response);
                    }
                } catch (IOException | RuntimeException e) {
                    faults.put(api, sent + " fails with " + e);
                    return;
                }
            }
        }
    }

    /** As in Kafka, a marker without a producer has no error of its own. */
    private static boolean hasFailed(ApiKeys api, String response) {
        return api != ApiKeys.WRITE_TXN_MARKERS && errors(response).contains(ErrorCode.UNKNOWN_SERVER_ERROR);
    }

    /** Returns the APIs in the order of their keys, but those last that change what the others find. */
    private static List<ApiKeys> apis() {
        List<ApiKeys> last = List.of(ApiKeys.DELETE_GROUPS, ApiKeys.DELETE_TOPICS);
        List<ApiKeys> apis = new ArrayList<>(List.of(ApiKeys.values()));
        apis.removeAll(last);
        apis.addAll(last);
        // It begins a new login, whose failure closes the connection.
        apis.remove(ApiKeys.SASL_HANDSHAKE);
        return apis;
    }

    private static String send(RawClient client, RequestHeader header, Struct request) throws IOException {
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer();
        int size = head.remaining() + request.sizeOf();
        byte[] wire = new byte[Integer.BYTES + size];
        request.writeTo(ByteBuffer.wrap(wire).putInt(size).put(head));
        client.send(wire);
        ByteBuffer frame = ByteBuffer.wrap(client.readFrame());
        String response = AbstractResponse.parseResponse(frame, header).data().toString();
        assertThat(frame.remaining()).as("bytes after %s", response).isZero();
        return response;
    }
}
