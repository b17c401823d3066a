package io.tidemark.chaos.internal.proxy;

import io.netty.buffer.ByteBuf;
import io.tidemark.broker.faults.request.ErrorAnswer;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.Records;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.types.Uuid;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** A request of an instance to a broker or another service, and its answer. Used on the loop of {@link Gateways}. */
public final class Exchange {
    /** The requests that change records, offsets, topics, or who may write. */
    private static final Set<ApiKey> CHANGES = Set.of(
            ApiKey.PRODUCE,
            ApiKey.OFFSET_COMMIT,
            ApiKey.ADD_PARTITIONS_TO_TXN,
            ApiKey.ADD_OFFSETS_TO_TXN,
            ApiKey.TXN_OFFSET_COMMIT,
            ApiKey.END_TXN,
            ApiKey.INIT_PRODUCER_ID,
            ApiKey.CREATE_TOPICS,
            ApiKey.DELETE_TOPICS,
            ApiKey.DELETE_RECORDS,
            ApiKey.SHARE_ACKNOWLEDGE);

    private final Gateway gateway;
    private final Connection connection;
    private final RequestHeader header;
    private final String service;
    private final @Nullable ApiKey apiKey;
    private final boolean isChange;
    private final @Nullable InetSocketAddress serviceAddress;
    private final @Nullable RedisLogin redisLogin;
    private final @Nullable ServiceRequest serviceRequest;
    private volatile @Nullable HttpCall http;
    private volatile boolean hasChangedNoRow;
    private @Nullable ByteBuf frame;
    private @Nullable ApiMessage request;
    private @Nullable ApiMessage answer;
    private @Nullable ApiMessage refusal;
    private ErrorCode error = ErrorCode.NONE;
    private boolean isAnswered;
    private boolean isAnswerChanged;
    private volatile boolean isFailed;

    /** A connection of an instance through its gateway. */
    interface Connection {
        /** Ends it at once. Nothing more is delivered. */
        void reset();
    }

    Exchange(Gateway gateway, Connection connection, ApiKey apiKey, RequestHeader header, ByteBuf frame) {
        this.gateway = gateway;
        this.connection = connection;
        this.apiKey = apiKey;
        this.header = header;
        this.frame = frame;
        this.service = "";
        this.serviceAddress = null;
        this.redisLogin = null;
        this.serviceRequest = null;
        this.isChange = apiKey == ApiKey.SHARE_FETCH ? acknowledges() : CHANGES.contains(apiKey);
    }

    Exchange(
            Gateway gateway,
            Connection connection,
            String service,
            InetSocketAddress serviceAddress,
            ServiceRequest request,
            @Nullable RedisLogin redisLogin) {
        this.gateway = gateway;
        this.connection = connection;
        this.apiKey = null;
        this.header = new RequestHeader();
        this.service = service;
        this.serviceAddress = serviceAddress;
        this.redisLogin = redisLogin;
        this.serviceRequest = request;
        this.isChange = request.isChange();
    }

    private boolean acknowledges() {
        return request() instanceof ShareFetchRequest fetch
                && fetch.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(
                                partition -> !partition.acknowledgementBatches().isEmpty());
    }

    public Gateway gateway() {
        return gateway;
    }

    /** Returns the same object for all exchanges on one connection. */
    public Object connection() {
        return connection;
    }

    public boolean isAnswered() {
        return isAnswered;
    }

    /** Returns null for another service than Kafka. */
    public @Nullable ApiKey apiKey() {
        return apiKey;
    }

    public short version() {
        return header.requestApiVersion();
    }

    /** Returns the {@code client.id}; empty if there is none. */
    public String clientId() {
        return Objects.requireNonNullElse(header.clientId(), "");
    }

    /** Returns the name of a topic that the request gives by its name or by its id. */
    public String topicName(String name, Uuid topicId) {
        return gateway.all().topicName(name, topicId);
    }

    /** Returns the request to a broker while it is intercepted; null if it is invalid. */
    public @Nullable ApiMessage request() {
        if (request == null && apiKey != null && frame != null) {
            request = RequestParser.body(apiKey, header, frame);
        }
        return request;
    }

    /** Returns the answer of a broker while it is intercepted; null if it is invalid. */
    public @Nullable ApiMessage answer() {
        return answer;
    }

    /** Returns the name that the test has given to the service; empty for Kafka. */
    public String service() {
        return service;
    }

    /**
     * Returns the address at which the service itself listens.
     *
     * @throws NullPointerException for a request to Kafka
     */
    public InetSocketAddress serviceAddress() {
        return Objects.requireNonNull(serviceAddress, "A request to Kafka has no service");
    }

    /**
     * Returns what the protocol of the service knows of the request.
     *
     * @throws NullPointerException for a request to Kafka
     */
    public ServiceRequest serviceRequest() {
        return Objects.requireNonNull(serviceRequest, "A request to Kafka has no service");
    }

    /** Returns true if a database has answered with an update count of 0. */
    public boolean hasChangedNoRow() {
        return hasChangedNoRow;
    }

    void onNoRows() {
        hasChangedNoRow = true;
    }

    /** Returns how the connection has logged in; null unless it leads to Redis. */
    public @Nullable RedisLogin redisLogin() {
        return redisLogin;
    }

    /** Returns the request with its status; null unless it is one of HTTP, and is answered. */
    public @Nullable HttpCall http() {
        return http;
    }

    /** Returns the SQL, command or path with {@code ?} for each value; empty if the bytes do not show it. */
    public String statement() {
        return serviceRequest == null ? "" : serviceRequest.name();
    }

    /** Returns false if a kill before the request is known to leave the same state as a kill after it. */
    public boolean isChange() {
        return isChange;
    }

    /** Holds these bytes and all later ones of the connection, in both directions, until {@link Gateway#resume}. */
    public void hold() {
        gateway.held.hold(connection);
    }

    /**
     * Removes the records of some partitions from the answer to a fetch, so that the consumer asks for them again.
     *
     * @param partitions accepts the name of a topic and the index of a partition
     * @return true if the answer has had records, and has none left
     */
    public boolean withholdRecords(BiPredicate<String, Integer> partitions) {
        boolean hasRecords = false;
        if (answer instanceof FetchResponse fetch) {
            for (var topic : fetch.responses()) {
                for (var partition : topic.partitions()) {
                    Records records = partition.records();
                    if (records == null || records.sizeInBytes() == 0) {
                        continue;
                    }
                    if (partitions.test(topicName(topic.topic(), topic.topicId()), partition.partitionIndex())) {
                        partition.setRecords(BufferRecords.EMPTY);
                        isAnswerChanged = true;
                    } else {
                        hasRecords = true;
                    }
                }
            }
        }
        return isAnswerChanged && !hasRecords;
    }

    boolean isAnswerChanged() {
        return isAnswerChanged;
    }

    /** Drops these bytes, and resets the connection. */
    public void disconnect() {
        connection.reset();
    }

    /** Returns true for a request to a service that {@link #fail} can answer with an error. A rollback never fails. */
    public boolean canFail() {
        return serviceRequest != null && serviceRequest.canFail();
    }

    /**
     * Answers a request to a service with a transient error instead of forwarding it. The interceptor does not see that
     * answer. Disconnects if the request cannot fail, or is answered already.
     */
    public void fail() {
        if (canFail() && !isAnswered) {
            isFailed = true;
        } else {
            disconnect();
        }
    }

    boolean isFailed() {
        return isFailed;
    }

    /**
     * Answers a request to a broker with an error instead of forwarding it. Disconnects if no answer can carry one. If a producer
     * will retry its first batch for a partition, the batches that are under way behind it get the error too.
     */
    public void refuse(ErrorCode error) {
        this.error = error;
        ApiMessage refused = request();
        refusal = apiKey == null || refused == null
                ? null
                : ErrorAnswer.to(apiKey, version(), refused, error).orElse(null);
        if (refusal == null) {
            disconnect();
        }
    }

    @Nullable
    ApiMessage refusal() {
        return refusal;
    }

    /** Returns the error with which the request is refused; {@code NONE} if it is not. */
    ErrorCode error() {
        return error;
    }

    void interceptRequest() {
        gateway.all().interceptor.on(this);
        frame = null;
        request = null;
    }

    void interceptHttpAnswer(HttpCall call) {
        http = call;
        interceptAnswer(null);
    }

    void interceptAnswer(@Nullable ApiMessage parsed) {
        isAnswered = true;
        answer = parsed;
        gateway.all().interceptor.on(this);
        answer = null;
    }
}
