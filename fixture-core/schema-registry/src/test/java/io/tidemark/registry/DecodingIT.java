package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITHOUT_DEFAULT;
import static io.tidemark.registry.Schemas.avro;
import static io.tidemark.registry.Schemas.json;
import static io.tidemark.registry.Schemas.proto;
import static io.tidemark.registry.Schemas.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.state.ReplicaRecord;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Records as Confluent's serializers write them, and records that cannot be decoded. */
@Timeout(120)
@KafkaCluster(schemaRegistry = true)
class DecodingIT {
    private Cluster cluster;
    private SchemaRegistry registry;
    private String topic;
    private Producer<byte[], byte[]> producer;

    @BeforeEach
    void inject(Cluster cluster, SchemaRegistry registry, @Topic String topic, Producer<byte[], byte[]> producer) {
        this.cluster = cluster;
        this.registry = registry;
        this.topic = topic;
        this.producer = producer;
    }

    @Test
    void avroBytesHaveNoLength() throws Exception {
        SchemaSource bytes = whole(SchemaType.AVRO, "'bytes'");

        assertThat(sent(bytes, "010203").valueText()).isEqualTo("\"AQID\"");
        assertThat(sent(bytes, "0278").valueText()).isEqualTo("\"Ang=\"");
        assertThat(sent(bytes, "").valueText()).isEqualTo("\"\"");
    }

    @Test
    void mapIsSortedByKey() throws Exception {
        assertThat(sent(whole(SchemaType.AVRO, "{'type':'map','values':'bytes'}"), "04" + "02620201" + "026100" + "00")
                        .valueText())
                .isEqualTo("{\"a\":\"\",\"b\":\"AQ==\"}");
    }

    @Test
    void recordSaysWhyItIsNotDecoded() throws Exception {
        assertThat(problem(WITHOUT_DEFAULT, ""))
                .contains("the value cannot be decoded as " + topic + "-value version 1", "ends before");
        assertThat(problem(whole(SchemaType.AVRO, "['null','int']"), "06"))
                .contains("a union with 2 choices has the index 3");
        assertThat(problem(proto("int32 a = 1;"), "0208")).contains("no message with the index 4");
        assertThat(problem(json(""), "7b")).contains("invalid JSON");
    }

    @Test
    void fewBytesCannotStandForTooManyValues() throws Exception {
        assertThat(problem(LimitsTest.sharedRecords(40, "'null'", ""), "")).contains("more than 1000000 values");
        assertThat(problem(
                        whole(
                                SchemaType.AVRO,
                                "{'type':'array','items':{'type':'record','name':'R','fields':[{'name':'"
                                        + "n".repeat(1000) + "','type':'null'}]}}"),
                        "80800400"))
                .contains("more than 16777216 characters");
        assertThat(problem(avro("{'name':'a','type':'R'}"), "")).contains("nested too deeply");
    }

    @Test
    void dataWithoutAnIdIsAProblemOnlyIfItsSubjectExists() throws Exception {
        registry.subject(topic + "-value").register(EMPTY);

        producer.send(new ProducerRecord<>(
                        topic, HexFormat.of().parseHex("000000ff00000007"), "plain".getBytes(StandardCharsets.UTF_8)))
                .get();

        ReplicaRecord record = cluster.topic(topic).committedRecords().get(0);
        assertThat(record.valueText()).isEqualTo("plain");
        assertThat(record.decodingProblem())
                .contains("the value cannot be decoded: it does not begin with a magic byte and the id of a schema");
    }

    private String problem(SchemaSource schema, String payload) throws Exception {
        return sent(schema, payload).decodingProblem().orElseThrow();
    }

    private ReplicaRecord sent(SchemaSource schema, String payload) throws Exception {
        SubjectHandle subject = registry.subject(topic + "-value");
        subject.compatibility(Compatibility.NONE);
        String id = HexFormat.of().toHexDigits(subject.register(schema).id());
        long offset = producer.send(
                        new ProducerRecord<>(topic, 0, null, HexFormat.of().parseHex("00" + id + payload)))
                .get()
                .offset();
        return cluster.partition(topic, 0).committedRecords().get((int) offset);
    }
}
