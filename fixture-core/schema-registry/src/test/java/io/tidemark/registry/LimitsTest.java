package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.json;
import static io.tidemark.registry.Schemas.proto;
import static io.tidemark.registry.Schemas.whole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends large and explosive input to a registry in a JVM of its own, which ends if its heap of 256 MB is full. */
@Timeout(120)
class LimitsTest {
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static Process process;
    private static Rest rest;

    /** Serves until its input ends. */
    static final class Server {
        private Server() {}

        public static void main(String[] arguments) throws IOException {
            SchemaStore store = MemoryLog.newStore();
            try (RegistryServer server = MemoryLog.serve(store)) {
                System.out.println(server.url());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @BeforeAll
    static void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        Server.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        process = builder.start();
        rest = new Rest(process.inputReader().readLine());
    }

    @AfterAll
    static void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @AfterEach
    void registryServesOn() {
        assertThat(rest.register("alive", EMPTY).status()).isEqualTo(200);
    }

    private static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }

    /** Each record has the next one twice. */
    static SchemaSource sharedRecords(int levels, String leaf, String fieldEnd) {
        String type = "{'type':'record','name':'R0','fields':[{'name':'v','type':" + leaf + "}]}";
        for (int level = 1; level < levels; level++) {
            type = "{'type':'record','name':'R" + level + "','fields':[{'name':'a','type':" + type + fieldEnd
                    + "},{'name':'b','type':'R" + (level - 1) + "'" + fieldEnd + "}]}";
        }
        return whole(SchemaType.AVRO, type);
    }

    @ParameterizedTest
    @ValueSource(ints = {26, 80})
    void sharedRecordsOfAvroAreComparedOnce(int levels) {
        rest.register("avro" + levels, sharedRecords(levels, "'int'", "")).id();

        rest.register("avro" + levels, sharedRecords(levels, "'string'", "")).hasError(40901, "TYPE_MISMATCH");
        assertThat(rest.send(
                                "POST /subjects/avro" + levels + "/versions?normalize=true",
                                sharedRecords(levels, "'long','default':0", ",'default':{}"))
                        .at("/version")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void sharedSubschemasOfJsonAreComparedOnce() {
        String file = "'$ref':'#/$defs/0','$defs':{'60':{'type':'integer'},"
                + joined(
                        60,
                        ",",
                        n -> "'" + n + "':{'properties':{'a':{'$ref':'#/$defs/" + (n + 1) + "'},'b':{'$ref':'#/$defs/"
                                + (n + 1) + "'}}}")
                + "}";
        rest.register("json", json(file)).id();

        rest.register("json", json(file.replace("integer", "string"))).hasError(40901, "TYPE_CHANGED");
        assertThat(rest.register("json", json(file.replace("integer", "number")))
                        .at("/version")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void sharedMessagesOfProtobufAreComparedOnce() {
        String file = "syntax = 'proto3'; message M60 { int32 v = 1; }"
                + joined(60, "", n -> "message M" + n + " { M" + (n + 1) + " a = 1; M" + (n + 1) + " b = 2; }");
        rest.register("proto", proto(file)).id();

        rest.register("proto", proto(file.replace("int32", "string"))).hasError(40901, "FIELD_SCALAR_KIND_CHANGED");
    }

    /** Each schema references the two before it. */
    @ParameterizedTest
    @EnumSource(SchemaType.class)
    void sharedReferencesAreReadOnceUpToTheirLimit(SchemaType type) {
        for (int level = 0; level <= 101; level++) {
            List<Integer> used = IntStream.of(level - 1, level - 2)
                    .filter(n -> n >= 0)
                    .boxed()
                    .toList();
            SchemaSource schema = switch (type) {
                case AVRO ->
                    whole(
                            type,
                            "{'type':'record','name':'T" + level + "','fields':["
                                    + joined(
                                            used.size(),
                                            ",",
                                            n -> "{'name':'f" + n + "','type':'T" + used.get(n) + "'}")
                                    + "]}");
                case JSON ->
                    json("'properties':{"
                            + joined(used.size(), ",", n -> "'f" + n + "':{'$ref':'T" + used.get(n) + "'}")
                            + "}");
                case PROTOBUF ->
                    proto("syntax = 'proto3';"
                            + joined(used.size(), "", n -> "import public 'T" + used.get(n) + "';")
                            + "message T" + level + " {"
                            + joined(used.size(), "", n -> "T" + used.get(n) + " f" + n + " = " + (n + 1) + ";")
                            + "}");
            };
            for (int n : used) {
                schema = schema.withReference("T" + n, type + "-" + n, 1);
            }
            Rest.Reply reply = rest.register(type + "-" + level, schema);

            if (level == 100) {
                assertThat(rest.send("POST /compatibility/subjects/" + type + "-100/versions/1", schema)
                                .text())
                        .contains("true");
            } else if (level == 101) {
                reply.hasError(42209, "100 levels of references");
            }
        }
    }

    @Test
    void deepNestingIsRefused() {
        rest.register("deep", whole(SchemaType.AVRO, "{'type':'array','items':".repeat(50_000)))
                .hasError(42209, "900 levels");
        rest.register("deep", json("'not':{".repeat(50_000))).hasError(42209, "900 levels");
        rest.register("deep", proto("message A {".repeat(50_000))).hasError(42209, "100 levels");
        rest.register("deep", proto("option (a) = " + "{a:[".repeat(50_000))).hasError(42209, "100 levels");
        rest.send("PUT /config", "[".repeat(50_000)).hasError(42209, "900 levels");
    }

    @Test
    void longChainOfDefinitionsIsRefusedWhenItIsCompared() {
        SchemaSource chain = json("'$ref':'#/$defs/0','$defs':{'15000':{},"
                + joined(15_000, ",", n -> "'" + n + "':{'items':{'$ref':'#/$defs/" + (n + 1) + "'}}") + "}");
        rest.register("chain", chain).id();

        rest.send("POST /compatibility/subjects/chain/versions", chain).hasError(42201, "nested too deeply");
    }

    @Test
    void manySmallPartsAreRefused() {
        String objects = "[" + "{},".repeat(1_000_000) + "{}]";
        rest.send("POST /subjects/many/versions", objects).hasError(42209, "500000 tokens");
        rest.register("many", json("'anyOf':" + objects)).hasError(42209, "500000 tokens");
        rest.register("many", whole(SchemaType.AVRO, objects)).hasError(42209, "500000 tokens");
        rest.register("many", proto(joined(30_000, "", n -> "message M" + n + "{}")))
                .hasError(42209, "25000 declarations");
        rest.register("many", json("'patternProperties':{" + joined(1001, ",", n -> "'" + n + "':{}") + "}"))
                .hasError(42209, "1000 patterns");
        String descriptor =
                Base64.getEncoder().encodeToString("\"\0".repeat(1_400_000).getBytes(StandardCharsets.US_ASCII));
        rest.register("many", SchemaSource.of(SchemaType.PROTOBUF, descriptor))
                .hasError(42209, "serialized descriptor");
    }

    @Test
    void protobufThatWireWouldTakeMinutesForIsRefused() {
        rest.register("wire", proto("syntax = 'proto3';" + joined(5001, "", n -> "message M" + n + "{}")))
                .hasError(42209, "5000 types");
        rest.register("wire", proto("oneof o {" + joined(2001, "", n -> "bool f" + n + " = " + (n + 1) + ";") + "}"))
                .hasError(42209, "2000 fields");
        rest.register(
                        "wire",
                        proto("option (a) = " + "{a:".repeat(95) + "[" + "1,".repeat(240_000) + "1]" + "}".repeat(95)
                                + ";"))
                .hasError(42209, "500000 tokens");
    }

    @Test
    void longNamesAreRefused() {
        String name = "n".repeat(1001);
        rest.register(
                        "long",
                        whole(SchemaType.AVRO, "{'type':'record','name':'R','namespace':'" + name + "','fields':[]}"))
                .hasError(42209, "in a name");
        rest.register("long", json("'$id':'" + name + "'")).hasError(42209, "in a name");
        rest.register("long", proto(("message " + "N".repeat(100) + "{").repeat(10) + "}".repeat(10)))
                .hasError(42209, "in a name");
    }

    @Test
    void explosivePatternsAreRefused() {
        for (String pattern : List.of("((a{1000}){1000}){1000}", "(".repeat(10_000) + ")".repeat(10_000))) {
            rest.register("pattern", json("'patternProperties':{'" + pattern + "':{}}"))
                    .hasError(42201);
        }
        rest.register("pattern", json("'patternProperties':{'(?!b)(.*a){25}b':{}}"))
                .id();

        rest.register("pattern", json("'properties':{'" + "a".repeat(60) + "':{}}"))
                .hasError(42201, "reads of a text");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /subjects/a",
                "POST /subjects/a/versions",
                "POST /compatibility/subjects/a/versions/1",
                "PUT /config",
                "PUT /mode/a",
                "DELETE /subjects/a",
                "POST /unknown",
                "POST /apis/registry/v3/groups/default/artifacts",
                "POST /apis/registry/v3/search/versions"
            })
    void largeBodyIsRefusedOnEveryRoute(String request) {
        Rest.Reply reply = rest.send(request, new byte[MAX_BYTES + 1], http -> http.setChunkedStreamingMode(0));

        assertThat(reply.status()).isIn(400, 422);
        assertThat(reply.body()).contains("more than " + MAX_BYTES + " bytes");
    }

    @Test
    void largeSchemaIsRefusedInCodeAndInAFile(@TempDir Path folder) throws IOException {
        SchemaSource large = json(" ".repeat(MAX_BYTES));
        Path file = Files.writeString(folder.resolve("large.json"), large.text());

        assertThatThrownBy(() -> new SubjectHandle(MemoryLog.newStore(), "a").register(large))
                .hasMessageContaining("at most " + MAX_BYTES);
        assertThatThrownBy(() -> SchemaSource.file(file.toString())).hasMessageContaining("more than " + MAX_BYTES);
    }

    @Test
    @Tag("long")
    @Timeout(360)
    void largestSchemasAreCheckedAtTheSameTime() throws Exception {
        SchemaSource large = json("'anyOf':[" + "{},".repeat(240_000) + "{}]");
        ExecutorService clients = Executors.newFixedThreadPool(16);
        try {
            // The last check waits for all others, which takes a minute on a busy machine.
            Callable<Rest.Reply> check = () -> rest.send(
                    "POST /compatibility/subjects/none/versions",
                    Rest.bodyOf(large, ""),
                    http -> http.setReadTimeout(300_000));

            for (Future<Rest.Reply> reply :
                    clients.invokeAll(Stream.generate(() -> check).limit(16).toList())) {
                assertThat(reply.get().text()).contains("true");
            }
        } finally {
            clients.shutdownNow();
        }
    }
}
