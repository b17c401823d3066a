package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.avro;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.Contract;
import io.tidemark.registry.internal.store.Mode;
import io.tidemark.registry.internal.store.Registration;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.internal.store.SubjectName;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaVersion;
import io.tidemark.state.ReplicaRecord;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Guards how the work of the registry grows. It counts the bytes that a call allocates, which do not depend on the machine's load. */
class GrowthTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final SchemaStore store = MemoryLog.newStore();
    private final SubjectHandle orders = new SubjectHandle(store, "orders-value");

    @Test
    void changeDoesNotCopyOrSearchTheOtherSubjects() {
        assertIgnoresOtherSubjects(round -> {
            assertThat(new SubjectHandle(store, "new").register(schema(-1, 1)).version())
                    .isOne();
            store.setMode("new", Mode.READWRITE, false);
            store.deleteSubject("new", false);
            store.deleteSubject("new", true);
        });
    }

    @Test
    void readDoesNotSearchTheOtherSubjects() {
        SchemaVersion order = orders.register(EMPTY);

        assertIgnoresOtherSubjects(round -> {
            assertThat(store.state().withId(order.id(), SubjectName.of("")).schema())
                    .isEqualTo(order.schema());
            assertThat(store.state().referencing(order, true)).isEmpty();
            assertThat(orders).exists();
        });
    }

    @Test
    void decodingDoesNotSearchTheOtherSubjects() {
        SchemaVersion order = orders.register(EMPTY);
        List<ByteBuffer> values = List.of(
                ByteBuffer.allocate(5).put((byte) 0).putInt(order.id()),
                ByteBuffer.allocate(5).put((byte) 0).putInt(order.globalId()),
                ByteBuffer.allocate(17)
                        .put((byte) 1)
                        .putLong(order.guid().getMostSignificantBits())
                        .putLong(order.guid().getLeastSignificantBits()));

        assertIgnoresOtherSubjects(round -> {
            for (String topic : List.of("orders", "without-subject")) {
                values.forEach(
                        value -> assertThat(decoded(topic, value).valueText()).isEqualTo("{}"));
            }
        });
    }

    @Test
    void recordHasTheSchemaOfItsTopicsSubjectOrElseOfTheFirstContext() {
        new SubjectHandle(store, ":.b:orders-value").register(avro("{'name':'b','type':'null'}"));
        new SubjectHandle(store, ":.a:other").register(avro("{'name':'a','type':'null'}"));
        ByteBuffer firstId = ByteBuffer.allocate(5).putInt(1, 1);
        assertThat(decoded("refunds", firstId).valueText()).isEqualTo("{\"a\":null}");

        new SubjectHandle(store, "other").register(EMPTY);

        assertThat(decoded("orders", firstId).valueText()).isEqualTo("{\"b\":null}");
        assertThat(decoded("refunds", firstId).valueText()).isEqualTo("{}");
    }

    @Test
    void searchDoesNotPrintOrParseEachVersionAgain() {
        int count = 100;
        IntStream.range(0, count).forEach(number -> orders.register(schema(number, 20)));
        SchemaSource first = schema(0, 20);
        Registration normalizing = new Registration(true, -1, 0, false, Contract.NONE, false);

        long bytes = allocatedBy(round -> {
            assertThat(store.lookUp("orders-value", first, Contract.NONE, true, false)
                            .version()
                            .version())
                    .isOne();
            store.register("new-" + round, schema(count + round, 1), normalizing);
        });

        assertThat(bytes / count).isLessThan(10_000);
    }

    @Test
    void apicurioSearchParsesItsContentOnce() {
        int count = 100;
        IntStream.range(0, count).forEach(number -> orders.register(schema(number, 20)));
        try (RegistryServer server = MemoryLog.serve(store)) {
            String name = "tidemark-schema-registry-" + URI.create(server.url()).getPort();
            LongSupplier ofServer = () -> Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getName().equals(name))
                    .mapToLong(thread -> THREADS.getThreadAllocatedBytes(thread.threadId()))
                    .sum();

            long bytes = allocatedBy(
                    ofServer,
                    round -> assertThat(new Rest(server.apicurioUrl())
                                    .send(
                                            "POST /search/versions?artifactId=orders-value",
                                            schema(0, 20).text())
                                    .at("/count")
                                    .asInt())
                            .isOne());

            assertThat(bytes / count).isLessThan(10_000);
        }
    }

    /** To compare each part with each would take more steps than a comparison may. */
    @ParameterizedTest
    @ValueSource(strings = {"oneOf", "allOf"})
    void partsOfAJsonSchemaThatKeepTheirOrderAreComparedInPairs(String keyword) {
        IntFunction<SchemaSource> parts = count -> Schemas.json("'" + keyword + "':["
                + IntStream.range(0, count)
                        .mapToObj(number -> "{'const':" + number + "}")
                        .collect(joining(",")) + "]");
        orders.register(parts.apply(2_000));

        assertThat(orders).accepts(parts.apply(2_000), Compatibility.FULL);
        assertThat(orders.violations(parts.apply(2_001), Compatibility.FULL)).hasSize(1);
    }

    /** Adds 1,000 subjects. Half of them share the id of {@link Schemas#EMPTY}, as the keys of many topics do. */
    private void assertIgnoresOtherSubjects(IntConsumer call) {
        IntConsumer add =
                number -> new SubjectHandle(store, "a-" + number).register(number % 2 == 0 ? EMPTY : schema(number, 1));
        IntStream.range(0, 10).forEach(add);
        long few = allocatedBy(call);
        IntStream.range(10, 1_000).forEach(add);

        assertThat(allocatedBy(call)).isLessThan(3 * few);
    }

    private static long allocatedBy(IntConsumer call) {
        return allocatedBy(THREADS::getCurrentThreadAllocatedBytes, call);
    }

    /** Returns the least of some rounds, because the first ones load classes. */
    private static long allocatedBy(LongSupplier allocated, IntConsumer call) {
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            long before = allocated.getAsLong();
            call.accept(round);
            least = Math.min(least, allocated.getAsLong() - before);
        }
        return least;
    }

    @SuppressWarnings("ByteBufferBackingArray") // each caller allocates the buffer
    private ReplicaRecord decoded(String topic, ByteBuffer value) {
        return new RecordDecoder(store, topic, ReplicaRecord.unstored(null, value.array(), List.of()), false, null)
                .decode();
    }

    private static SchemaSource schema(int number, int fields) {
        return avro(IntStream.range(0, fields)
                .mapToObj(field -> "{'name':'f" + field + "','type':'int','default':" + number + "}")
                .collect(joining(",")));
    }
}
