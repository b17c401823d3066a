package io.tidemark.speed;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.Cluster;
import io.tidemark.registry.RegistrySpec;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.registry.SubjectHandle;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import io.tidemark.registry.schema.SchemaVersion;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The schema registry, over HTTP and by its Java API. Only the assertion on its records has a plain client beside it. */
final class RegistrySeries {
    private static final String GROUP = "registry";
    private static final String APICURIO = "/apis/registry/v3";

    private RegistrySeries() {}

    static List<Series> all() {
        return List.of(
                Series.growing(GROUP, "subjects", 50, RegistrySeries::subjects),
                Series.flat(GROUP, "other subjects", 50, RegistrySeries::otherSubjects),
                Series.growing(GROUP, "versions", 10, RegistrySeries::versions),
                Series.growing(GROUP, "fields", 50, RegistrySeries::fields),
                Series.growing(GROUP, "references", 7, RegistrySeries::references),
                Series.growing(GROUP, "records", 2_000, RegistrySeries::records));
    }

    private static void subjects(Bench bench) throws Exception {
        int size = bench.size();
        try (Registry it = Registry.withSubjects(bench, size)) {
            bench.alone(
                    "GET /subjects",
                    () -> assertThat(it.http.send("GET /subjects").size()).isEqualTo(size));
            bench.alone(
                    "GET /schemas",
                    () -> assertThat(it.http.send("GET /schemas").size()).isEqualTo(size));
            bench.alone("GET a subject that is missing", () -> it.http.send("GET /subjects/none/versions", "", 404));
            bench.alone("restart from _schemas", it.registry::restart);
            bench.alone(
                    "register with normalize",
                    () -> it.post("/subjects/" + it.fresh() + "/versions?normalize=true", avro(it.fresh(), 5)));
            bench.alone("reset with declared schemas", it.cluster::reset);
            assertThat(it.registry.subjects()).hasSize(size);
        }
    }

    private static void otherSubjects(Bench bench) throws Exception {
        try (Registry it = Registry.withSubjects(bench, bench.size())) {
            SubjectHandle orders = it.registry.subject("orders-value");
            SchemaVersion order = orders.register(avro("Order", 5));
            bench.alone("register and delete", () -> {
                String path = "/subjects/" + it.fresh();
                it.post(path + "/versions", avro(it.fresh(), 5));
                it.http.send("DELETE " + path);
                it.http.send("DELETE " + path + "?permanent=true");
            });
            bench.alone("look up", () -> it.post("/subjects/orders-value", order.schema()));
            for (String path : List.of(
                    "/schemas/ids/" + order.id(),
                    "/schemas/guids/" + order.guid(),
                    APICURIO + "/ids/globalIds/" + order.globalId())) {
                bench.alone("GET " + path.substring(0, path.lastIndexOf('/')), () -> it.http.send("GET " + path));
            }
            bench.alone("GET referencedby", () -> it.http.send("GET /subjects/orders-value/versions/1/referencedby"));
            bench.alone("PUT /config", () -> it.http.send("PUT /config/orders-value", "{\"compatibility\":\"FULL\"}"));
            bench.alone("PUT /mode", () -> it.http.send("PUT /mode/orders-value", "{\"mode\":\"READWRITE\"}"));
            bench.alone(
                    "hasLatestSchema, accepts",
                    () -> assertThat(orders).hasLatestSchema(order.schema()).accepts(avro("Order", 6)));
            write(it.cluster, order, 2_000);
            bench.alone(
                    "decode 2,000 records",
                    () -> assertThat(it.cluster.topic("orders")).containsValues(json(1_999)));
        }
    }

    private static void versions(Bench bench) throws Exception {
        int size = bench.size();
        IntFunction<SchemaSource> version = number ->
                SchemaSource.of(SchemaType.AVRO, avro("Order", 10).text().replace("f9", "v" + number));
        try (Registry it = Registry.withSubjects(bench, 0)) {
            SubjectHandle orders = it.registry.subject("orders-value");
            IntStream.range(0, size).mapToObj(version).forEach(orders::register);
            SchemaSource first = version.apply(0);
            SchemaSource next = version.apply(size);
            bench.alone("look up the first", () -> it.post("/subjects/orders-value", first));
            bench.alone("look up with normalize", () -> it.post("/subjects/orders-value?normalize=true", first));
            bench.alone(
                    "Apicurio's search",
                    () -> assertThat(it.http
                                    .send("POST " + APICURIO + "/search/versions?artifactId=orders-value", first.text())
                                    .path("count")
                                    .asInt())
                            .isOne());
            bench.alone(
                    "GET versions",
                    () -> assertThat(it.http
                                    .send("GET /subjects/orders-value/versions")
                                    .size())
                            .isEqualTo(size));
            bench.alone("GET latest", () -> it.http.send("GET /subjects/orders-value/versions/latest"));
            bench.alone("keepsConsumersWorkingWith", () -> assertThat(orders).keepsConsumersWorkingWith(next));
            orders.compatibility(Compatibility.FULL_TRANSITIVE);
            AtomicInteger last = new AtomicInteger(size);
            bench.alone(
                    "register at FULL_TRANSITIVE",
                    () -> it.post("/subjects/orders-value/versions", version.apply(last.incrementAndGet())));
            bench.alone(
                    "DELETE the subject",
                    () -> IntStream.range(0, size).mapToObj(version).forEach(it.registry.subject(it.fresh())::register),
                    () -> assertThat(it.http
                                    .send("DELETE /subjects/" + it.lastFresh())
                                    .size())
                            .isEqualTo(size));
        }
    }

    private static void fields(Bench bench) throws Exception {
        int size = bench.size();
        Map<String, IntFunction<SchemaSource>> shapes = new TreeMap<>(Map.of(
                "avro-record", count -> avro("Order", count),
                "avro-enum", RegistrySeries::avroEnum,
                "json-object", RegistrySeries::jsonObject,
                "json-union", RegistrySeries::jsonUnion));
        try (Registry it = Registry.withSubjects(bench, 0)) {
            for (String shape : shapes.keySet()) {
                SchemaSource schema = shapes.get(shape).apply(size);
                SchemaSource wider = shapes.get(shape).apply(size + 1);
                int id = it.registry.subject(shape).register(schema).id();
                bench.alone("register " + shape, () -> it.post("/subjects/" + it.fresh() + "/versions", schema));
                bench.alone("look up " + shape, () -> it.post("/subjects/" + shape + "?normalize=true", schema));
                bench.alone("GET " + shape, () -> it.http.send("GET /schemas/ids/" + id));
                bench.alone(
                        "check " + shape,
                        () -> assertThat(it.post("/compatibility/subjects/" + shape + "/versions", wider)
                                        .path("is_compatible")
                                        .asBoolean())
                                .isTrue());
            }
        }
    }

    private static void references(Bench bench) throws Exception {
        try (Registry it = Registry.withSubjects(bench, bench.size())) {
            SchemaSource union =
                    SchemaSource.of(SchemaType.AVRO, "[" + list(bench.size(), number -> "\"S" + number + "\"") + "]");
            for (int number = 0; number < bench.size(); number++) {
                union = union.withReference("S" + number, "subject-" + number, 1);
            }
            SchemaSource all = union;
            int id = it.registry.subject("all").register(all).id();
            bench.alone("register with references", () -> it.post("/subjects/" + it.fresh() + "/versions", all));
            bench.alone(
                    "check with references",
                    () -> assertThat(it.registry.subject("all")).accepts(all));
            bench.alone("GET resolved", () -> it.http.send("GET /schemas/ids/" + id + "?format=resolved"));
        }
    }

    private static void records(Bench bench) throws Exception {
        int last = bench.size() - 1;
        try (Registry it = Registry.withSubjects(bench, 0)) {
            write(it.cluster, it.registry.subject("orders-value").register(avro("Order", 5)), bench.size());
            bench.assertion(
                    "containsValues of Avro",
                    () -> assertThat(it.cluster.topic("orders")).containsValues(json(last)),
                    () -> assertThat(countByHand(it, last)).isOne());
        }
    }

    /** Writes records of five numbers to the topic {@code orders}, as Confluent's serializer does. */
    private static void write(Cluster cluster, SchemaVersion schema, int count) throws IOException {
        cluster.createTopic("orders", topic -> topic.partitions(1));
        try (var producer = cluster.clients().producer(byte[].class, byte[].class, Map.of("linger.ms", "5"))) {
            for (int number = 0; number < count; number++) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                bytes.write(0);
                new DataOutputStream(bytes).writeInt(schema.id());
                BinaryEncoder encoder = EncoderFactory.get().directBinaryEncoder(bytes, null);
                for (int field = 0; field < 5; field++) {
                    encoder.writeInt(number);
                }
                var _ = producer.send(new ProducerRecord<>("orders", bytes.toByteArray()));
            }
        }
    }

    /** Counts the records with a number. Like a deserializer, it fetches the schema once. */
    private static int countByHand(Registry it, int number) throws Exception {
        List<TopicPartition> orders = List.of(new TopicPartition("orders", 0));
        Map<String, String> config =
                Map.of("enable.auto.commit", "false", "fetch.max.wait.ms", "10", "max.poll.records", "5000");
        GenericDatumReader<GenericRecord> reader = null;
        BinaryDecoder decoder = null;
        int count = 0;
        try (var consumer = it.cluster.clients().consumer(byte[].class, byte[].class, config)) {
            consumer.assign(orders);
            consumer.seekToBeginning(orders);
            long end = consumer.endOffsets(orders).get(orders.get(0));
            while (consumer.position(orders.get(0)) < end) {
                for (var record : consumer.poll(Duration.ofMillis(20))) {
                    if (reader == null) {
                        JsonNode schema = it.http.send("GET /schemas/ids/"
                                + ByteBuffer.wrap(record.value()).getInt(1));
                        reader = new GenericDatumReader<>(
                                new Schema.Parser().parse(schema.path("schema").asText()));
                    }
                    decoder = DecoderFactory.get().binaryDecoder(record.value(), 5, record.value().length - 5, decoder);
                    count += reader.read(null, decoder).get("f0").equals(number) ? 1 : 0;
                }
            }
        }
        return count;
    }

    private static String json(int number) {
        return "{" + list(5, field -> "\"f" + field + "\":" + number) + "}";
    }

    private static SchemaSource avro(String name, int fields) {
        return SchemaSource.of(
                SchemaType.AVRO,
                "{\"type\":\"record\",\"name\":\"" + name + "\",\"fields\":["
                        + list(fields, field -> "{\"name\":\"f" + field + "\",\"type\":\"int\",\"default\":0}") + "]}");
    }

    private static SchemaSource avroEnum(int symbols) {
        return SchemaSource.of(
                SchemaType.AVRO,
                "{\"type\":\"enum\",\"name\":\"Shop\",\"symbols\":[" + list(symbols, symbol -> "\"S" + symbol + "\"")
                        + "]}");
    }

    private static SchemaSource jsonUnion(int constants) {
        return SchemaSource.of(
                SchemaType.JSON, "{\"oneOf\":[" + list(constants, value -> "{\"const\":" + value + "}") + "]}");
    }

    private static SchemaSource jsonObject(int fields) {
        return SchemaSource.of(
                SchemaType.JSON,
                "{\"type\":\"object\",\"additionalProperties\":false,\"properties\":{"
                        + list(fields, field -> "\"f" + field + "\":{\"type\":\"integer\"}") + "}}");
    }

    private static String list(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(joining(","));
    }

    private record Registry(Cluster cluster, SchemaRegistry registry, Http http, AtomicInteger names)
            implements AutoCloseable {
        /** Starts a cluster with declared subjects, which each have a schema of their own. */
        static Registry withSubjects(Bench bench, int count) {
            RegistrySpec spec = SchemaRegistry.spec();
            for (int number = 0; number < count; number++) {
                spec = spec.schema("subject-" + number, avro("S" + number, 5));
            }
            Cluster cluster = bench.cluster().service(spec).start();
            SchemaRegistry registry = cluster.services().get(SchemaRegistry.class);
            return new Registry(cluster, registry, new Http(registry.url()), new AtomicInteger());
        }

        /** Returns a name that no subject or record has yet. */
        String fresh() {
            names.incrementAndGet();
            return lastFresh();
        }

        String lastFresh() {
            return "New" + names.get();
        }

        JsonNode post(String path, SchemaSource schema) throws IOException, InterruptedException {
            Map<String, Object> body =
                    Map.of("schema", schema.text(), "schemaType", schema.type(), "references", schema.references());
            return http.send("POST " + path, Http.JSON.writeValueAsString(body));
        }

        @Override
        public void close() {
            cluster.close();
        }
    }
}
