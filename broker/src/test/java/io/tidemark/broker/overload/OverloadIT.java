package io.tidemark.broker.overload;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.MetadataResponse;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Clients request more than a broker with a heap of 256 MB can hold, and the broker still serves another client. */
@Tag("long")
@Isolated
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OverloadIT {
    private static final long MOST_MEMORY_BYTES = 200_000_000;
    private static final long LONGEST_WAIT_MS = 500;
    private static final int METADATA = 12;
    private static final int PRODUCE = 9;
    private static final int PARTITIONS = 500;

    @TempDir
    static Path folder;

    private static ObservedBroker broker;
    private static LatencyProbe other;

    private final List<RawClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        broker = new ObservedBroker(folder, "-Xmx256m");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + broker.port()))) {
            admin.createTopics(List.of(
                            new NewTopic("many", PARTITIONS, (short) 1),
                            new NewTopic("small", 1, (short) 1),
                            new NewTopic("large", 1, (short) 1).configs(Map.of("max.message.bytes", "100000000"))))
                    .all()
                    .get(30, SECONDS);
        }
        other = new LatencyProbe(broker, "small");
    }

    @AfterEach
    void close() throws Exception {
        for (RawClient client : clients) {
            client.close();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        try (ObservedBroker ending = broker) {
            if (other != null) {
                other.close();
            }
        }
    }

    private void expectOthersServedWithinBounds() throws Exception {
        long waited = other.longestWaitMs();
        assertThat(broker.isAlive()).as("the broker is alive").isTrue();
        assertThat(waited).as("longest wait of another client, in ms").isLessThan(LONGEST_WAIT_MS);
        assertThat(broker.mostHeapBytes()).as("heap of the broker").isLessThan(MOST_MEMORY_BYTES);
        assertThat(broker.mostDirectBytes()).as("direct memory of the broker").isLessThan(MOST_MEMORY_BYTES);
    }

    @Test
    void buffersOneResponseForAClientThatNeverReads() throws Exception {
        byte[] request = RawClient.wire(ApiKey.METADATA, METADATA, new MetadataRequest().setTopics(null));
        int floods = 10;
        LongAdder requests = new LongAdder();
        ExecutorService threads = Executors.newFixedThreadPool(floods);
        for (int i = 0; i < floods; i++) {
            RawClient client = connect();
            threads.execute(() -> {
                try {
                    while (true) {
                        client.send(request);
                        requests.increment();
                    }
                } catch (IOException e) {
                    // The test is over.
                }
            });
        }

        // Wait until the broker reads no more from the flooding clients, while it still serves another one.
        for (long before = -1; before != requests.sum(); ) {
            before = requests.sum();
            int answers = other.answers();
            await("answers for another client").atMost(60, SECONDS).until(() -> other.answers() > answers + 20);
        }
        expectOthersServedWithinBounds();
        close();
        threads.shutdown();
        assertThat(threads.awaitTermination(10, SECONDS)).isTrue();
    }

    @Test
    void buffersOneResponseForEachClientThatReadsSlowly() throws Exception {
        byte[] request = RawClient.wire(ApiKey.METADATA, METADATA, new MetadataRequest().setTopics(null));
        int requests = 50;
        for (int i = 0; i < 200; i++) {
            RawClient client = connect();
            for (int sent = 0; sent < requests; sent++) {
                client.send(request);
            }
        }

        // Together, the responses need more memory than the broker has.
        for (int read = 0; read < requests; read++) {
            for (RawClient client : clients) {
                assertThat(((MetadataResponse) client.read(ApiKey.METADATA, METADATA)).topics())
                        .hasSize(3);
            }
        }
        expectOthersServedWithinBounds();
    }

    @Test
    void serves2000Connections() throws Exception {
        byte[] request = RawClient.wire(ApiKey.METADATA, METADATA, new MetadataRequest().setTopics(null));
        for (int i = 0; i < 2_000; i++) {
            connect().send(request);
        }

        for (RawClient client : clients) {
            MetadataResponse response = (MetadataResponse) client.read(ApiKey.METADATA, METADATA);
            assertThat(response.topics()).hasSize(3);
        }
        expectOthersServedWithinBounds();
    }

    @Test
    void takesTenRequestsOf90MebibytesAtOnce() throws Exception {
        byte[] request = produce(90 * 1024 * 1024);
        ExecutorService threads = Executors.newFixedThreadPool(10);
        List<Future<ProduceResponse>> answers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            RawClient client = connect();
            answers.add(threads.submit(() -> {
                client.send(request);
                return (ProduceResponse) client.read(ApiKey.PRODUCE, PRODUCE);
            }));
        }

        for (Future<ProduceResponse> answer : answers) {
            assertThat(answer.get(60, SECONDS)
                            .responses()
                            .get(0)
                            .partitionResponses()
                            .get(0)
                            .errorCode())
                    .isZero();
        }
        threads.shutdown();
        expectOthersServedWithinBounds();
    }

    @Test
    void answersRequestsThatWereSentBeforeAHalfClose() throws Exception {
        byte[] request = RawClient.wire(ApiKey.METADATA, METADATA, new MetadataRequest().setTopics(null));
        RawClient client = connect();
        int requests = 200;
        for (int i = 0; i < requests; i++) {
            client.send(request);
        }
        client.endSending();

        for (int i = 0; i < requests; i++) {
            assertThat(((MetadataResponse) client.read(ApiKey.METADATA, METADATA)).topics())
                    .hasSize(3);
        }
        assertThat(client.isAtEnd()).isTrue();
    }

    private RawClient connect() throws IOException {
        RawClient client = new RawClient(broker.port());
        clients.add(client);
        return client;
    }

    private static byte[] produce(int bytes) throws IOException {
        int valueBytes = 10_000;
        RecordBatchBuilder batch = new RecordBatchBuilder();
        long nowMs = System.currentTimeMillis();
        byte[] value = new byte[valueBytes];
        for (int i = 0; i < bytes / (valueBytes + 20); i++) {
            batch.add(nowMs, null, value);
        }
        ProduceRequest.PartitionProduceData data =
                new ProduceRequest.PartitionProduceData().setIndex(0).setRecords(new BufferRecords(batch.build()));
        ProduceRequest.TopicProduceData topic = new ProduceRequest.TopicProduceData().setName("large");
        topic.partitionData().add(data);
        ProduceRequest request = new ProduceRequest().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData().add(topic);
        return RawClient.wire(ApiKey.PRODUCE, PRODUCE, request);
    }
}
