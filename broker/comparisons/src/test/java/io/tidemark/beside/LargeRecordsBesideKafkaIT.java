package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.CreateTopicsResponse;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.JoinGroupResponse;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the coordinators of Tidemark and Apache Kafka do with records above {@code max.message.bytes}, and after them. */
@Tag("long")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeRecordsBesideKafkaIT {
    private static final int LIMIT_BYTES = 2_000;
    private static final Pattern ERROR = Pattern.compile("rrorCode\\W+?(-?\\d+)");
    private static final String ACCEPTED = "";
    private static final String REFUSED = "-1";

    @ParameterizedTest(name = "codec {0}")
    @ValueSource(ints = {0, 1})
    void oursRefusesWhatKafkaRefuses(int codec, @TempDir Path parent) throws Exception {
        Map<String, String> byOurs = errors(parent, false, codec);

        assertThat(byOurs).containsExactlyEntriesOf(errors(parent, true, codec));
        assertThat(byOurs)
                .containsEntry("large OFFSET_COMMIT", REFUSED)
                .containsEntry("large SYNC_GROUP", REFUSED)
                .containsEntry("large INIT_PRODUCER_ID", REFUSED)
                .containsEntry("large INITIALIZE_SHARE_GROUP_STATE", REFUSED)
                .containsEntry("monotonous OFFSET_COMMIT", codec == 0 ? REFUSED : ACCEPTED);
        byOurs.forEach((step, error) ->
                assertThat(step.startsWith("small") ? error : ACCEPTED).as(step).isEmpty());
    }

    private static Map<String, String> errors(Path parent, boolean isKafka, int codec) throws Exception {
        List<String> settings = List.of(
                "message.max.bytes=" + LIMIT_BYTES,
                "offsets.topic.compression.codec=" + codec,
                "share.coordinator.state.topic.compression.codec=" + codec);
        try (AdminServer server = AdminServer.start(parent, isKafka, settings)) {
            byte[] noise = new byte[LIMIT_BYTES * 3 / 2];
            new Random(1).nextBytes(noise);
            Script script = new Script(server.script());
            script.run("large", Base64.getEncoder().encodeToString(noise));
            script.run("small", "AAAA");
            script.run("monotonous", "A".repeat(2 * LIMIT_BYTES));
            script.approachTheLimit();
            script.deleteManyOffsets();
            return script.errors;
        }
    }

    private static final class Script {
        final Map<String, String> errors = new LinkedHashMap<>();
        private final AdminScript broker;
        private final String topic;
        private String round = "";
        private String memberId = "";

        Script(AdminScript broker) throws IOException {
            this.broker = broker;
            CreateTopicsResponse created = (CreateTopicsResponse) broker.ask(
                    ApiKey.CREATE_TOPICS, "{topics: [{name: 'orders', numPartitions: 3, replicationFactor: 1}]}");
            this.topic = "topicId: '" + created.topics().get(0).topicId() + "'";
            broker.awaitChanges();
            await("the share coordinator")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> initializeState("shared").isEmpty());
        }

        /** @param text Base64, which each request puts into a record */
        void run(String name, String text) throws IOException {
            round = name;
            commit(text);
            assign(text);
            joinGroups(text);
            transact(text);
            initializeState(text);
            String batches = IntStream.range(0, text.length() / 20)
                    .mapToObj(i -> "{firstOffset: " + 2 * i + ", lastOffset: " + 2 * i
                            + ", deliveryState: 2, deliveryCount: 1}")
                    .collect(Collectors.joining(", "));
            ask(
                    ApiKey.WRITE_SHARE_GROUP_STATE,
                    "{groupId: 'shared', topics: [{" + topic + ", partitions: [{stateEpoch: 1, stateBatches: ["
                            + batches + "]}]}]}");
        }

        void approachTheLimit() throws IOException {
            for (int length = LIMIT_BYTES - 150; length < LIMIT_BYTES - 70; length++) {
                round = "length " + length;
                commit("A".repeat(length));
                start("A".repeat(length));
                initializeState("A".repeat(length));
            }
        }

        /** The tombstones fit no batch together. The deletion of the topic must remove the offsets all the same. */
        void deleteManyOffsets() throws IOException {
            round = "many";
            String group = "'" + "g".repeat(LIMIT_BYTES / 2) + "'";
            for (int partition = 0; partition < 3; partition++) {
                ask(
                        ApiKey.OFFSET_COMMIT,
                        "{groupId: " + group + ", topics: [{" + topic + ", partitions: [{partitionIndex: " + partition
                                + "}]}]}");
            }
            ask(
                    ApiKey.OFFSET_DELETE,
                    "{groupId: " + group
                            + ", topics: [{name: 'orders', partitions: [{partitionIndex: 0}, {partitionIndex: 1}]}]}");
            ask(ApiKey.DELETE_GROUPS, "{groupsNames: [" + group + "]}");
            ask(ApiKey.DELETE_TOPICS, "{timeoutMs: 60000, topics: [{name: 'orders'}]}");
            await("the deletion of the offsets")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> ((OffsetFetchResponse)
                                    broker.send("", ApiKey.OFFSET_FETCH, 7, "{groupId: " + group + ", topics: null}"))
                            .topics()
                            .isEmpty());
        }

        private void commit(String text) throws IOException {
            ask(
                    ApiKey.OFFSET_COMMIT,
                    "{groupId: 'offsets', topics: [{" + topic + ", partitions: [{committedMetadata: '" + text
                            + "'}]}]}");
        }

        private void assign(String text) throws IOException {
            JoinGroupResponse joined = (JoinGroupResponse) broker.send(
                    "",
                    ApiKey.JOIN_GROUP,
                    3,
                    "{groupId: 'classic', sessionTimeoutMs: 60000, rebalanceTimeoutMs: 60000, memberId: '" + memberId
                            + "', protocolType: 'any', protocols: [{name: 'any', metadata: ''}]}");
            memberId = joined.memberId();
            String member =
                    "groupId: 'classic', generationId: " + joined.generationId() + ", memberId: '" + memberId + "'";
            ask(
                    ApiKey.SYNC_GROUP,
                    "{" + member + ", protocolType: 'any', protocolName: 'any', assignments: [{memberId: '" + memberId
                            + "', assignment: '" + text + "'}]}");
            ask(ApiKey.HEARTBEAT, "{" + member + "}");
        }

        private void joinGroups(String text) throws IOException {
            String member = "memberId: 'AAAAAAAAAAcAAAAAAAAACQ', rackId: '" + text + "'";
            ask(
                    ApiKey.CONSUMER_GROUP_HEARTBEAT,
                    "{groupId: 'modern', " + member
                            + ", rebalanceTimeoutMs: 60000, subscribedTopicNames: ['orders'], topicPartitions: []}");
            ask(ApiKey.CONSUMER_GROUP_DESCRIBE, "{groupIds: ['modern']}");
            ask(ApiKey.SHARE_GROUP_HEARTBEAT, "{groupId: 'workers', " + member + ", subscribedTopicNames: ['orders']}");
            ask(ApiKey.SHARE_GROUP_DESCRIBE, "{groupIds: ['workers']}");
            ask(
                    ApiKey.STREAMS_GROUP_HEARTBEAT,
                    "{groupId: 'streams', " + member
                            + ", rebalanceTimeoutMs: 60000, processId: 'p', activeTasks: [], standbyTasks: [], warmupTasks: [],"
                            + " topology: {subtopologies: [{subtopologyId: '0', sourceTopics: ['orders']}]}}");
            ask(ApiKey.STREAMS_GROUP_DESCRIBE, "{groupIds: ['streams']}");
        }

        private void start(String id) throws IOException {
            ask(ApiKey.INIT_PRODUCER_ID, "{transactionalId: '" + id + "', transactionTimeoutMs: 60000}");
        }

        private void transact(String text) throws IOException {
            start(text);
            String id = "transactionalId: '" + round + "'";
            InitProducerIdResponse started = (InitProducerIdResponse)
                    broker.ask(ApiKey.INIT_PRODUCER_ID, "{" + id + ", transactionTimeoutMs: 60000}");
            String producer = id + ", producerId: " + started.producerId() + ", producerEpoch: 0";
            ask(
                    ApiKey.TXN_OFFSET_COMMIT,
                    5,
                    "{" + producer
                            + ", groupId: 'billing', topics: [{name: 'orders', partitions: [{committedMetadata: '"
                            + text + "'}]}]}");
            ask(ApiKey.END_TXN, "{" + producer + ", committed: false}");
            ask(ApiKey.DESCRIBE_GROUPS, "{groups: ['offsets', 'billing']}");
        }

        private String initializeState(String group) throws IOException {
            return ask(
                    ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                    "{groupId: '" + group + "', topics: [{" + topic + ", partitions: [{stateEpoch: 1}]}]}");
        }

        private String ask(ApiKey api, String fields) throws IOException {
            return ask(api, api.maxStableVersion(), fields);
        }

        private String ask(ApiKey api, int version, String fields) throws IOException {
            String codes = ERROR.matcher(broker.send("", api, version, fields).toString())
                    .results()
                    .map(found -> found.group(1))
                    .filter(code -> !code.equals("0"))
                    .collect(Collectors.joining(", "));
            errors.put(round + " " + api.name(), codes);
            return codes;
        }
    }
}
