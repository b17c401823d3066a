package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.avro;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.internal.format.Violation;
import io.tidemark.registry.internal.http.RegistryServer;
import io.tidemark.registry.internal.store.SchemaStore;
import io.tidemark.registry.schema.Compatibility;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;

class AvroTest extends ServedInMemory {
    private static final SchemaSource NULL_FOR_STRING = avro("{'name':'a','type':'string','default':null}");
    private static final int SEEDS = Integer.getInteger("io.tidemark.registry.seeds", 3000);

    @Test
    void invalidDefaultIsRefusedExceptInAnImport() {
        rest.register("a", NULL_FOR_STRING).hasError(42201, "field [a] of record [R]", "union");
        rest.send("POST /compatibility/subjects/a/versions", NULL_FOR_STRING).hasError(42201);

        rest.send("PUT /mode/a", "{'mode':'IMPORT'}");
        rest.send("POST /subjects/a/versions", NULL_FOR_STRING, "'id':7");
        rest.send("DELETE /mode/a");

        assertThat(rest.register("a", NULL_FOR_STRING).id()).isEqualTo(7);
        assertThat(rest.register("a", EMPTY).id()).isEqualTo(8);
    }

    @Test
    void olderRegistryChecksDefaultsOnlyWhenItNormalizes() {
        try (RegistryServer server = MemoryLog.serve(new SchemaStore(new MemoryLog(), Compatibility.BACKWARD, false))) {
            Rest older = new Rest(server.url());

            older.send("POST /subjects/a/versions?normalize=true", NULL_FOR_STRING)
                    .hasError(42201);
            assertThat(older.register("a", NULL_FOR_STRING).id()).isEqualTo(1);
        }
    }

    @Test
    void aliasThatClashesIsIncompatible() {
        rest.register("a", avro("{'name':'a','type':'int'},{'name':'b','type':'int'}"));

        rest.register("a", avro("{'name':'a','type':'int','aliases':['b']}"))
                .hasError(40901, "ALIAS_MATCHES_SEVERAL_FIELDS", "[a, b]");
    }

    @Test
    void defaultsAreCheckedAsByAvrosLibrary() {
        List<String> types = List.of(
                "'null'",
                "'boolean'",
                "'int'",
                "'long'",
                "'double'",
                "'bytes'",
                "['int','null']",
                "{'type':'array','items':'int'}",
                "{'type':'map','values':'int'}",
                "{'type':'record','name':'I','fields':[{'name':'n','type':'int'},{'name':'o','type':'int','default':0}]}");
        List<String> values = List.of(
                "null", "true", "1", "3000000000", "1.5", "'NaN'", "[]", "[1]", "['1']", "{}", "{'n':1}", "{'n':'1'}");
        for (String type : types) {
            for (String value : values) {
                String text = avro("{'name':'a','type':" + type + ",'default':" + value + "}")
                        .text();

                assertThat(fails(() -> store.newCandidate("a", SchemaSource.of(SchemaType.AVRO, text), false)))
                        .as(text)
                        .isEqualTo(fails(() -> new Schema.Parser().parse(text)));
            }
        }
    }

    private static boolean fails(Runnable code) {
        try {
            code.run();
            return false;
        } catch (RuntimeException refused) {
            return true;
        }
    }

    @Test
    void randomPairsHaveTheViolationsOfAvrosLibrary() {
        int compatibleCount = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            String reader = new RandomType(seed, 1).next(3).replace('\'', '"');
            String writer = new RandomType(seed, 2).next(3).replace('\'', '"');
            if (fails(() -> new Schema.Parser().parse(reader)) || fails(() -> new Schema.Parser().parse(writer))) {
                continue;
            }
            List<String> expected = SchemaCompatibility.checkReaderWriterCompatibility(
                            new Schema.Parser().parse(reader), new Schema.Parser().parse(writer))
                    .getResult()
                    .getIncompatibilities()
                    .stream()
                    .map(found -> found.getType() + " " + found.getMessage())
                    .toList();

            List<Violation> found = Formats.violations(
                    Formats.parse(SchemaType.AVRO, reader, Map.of()), Formats.parse(SchemaType.AVRO, writer, Map.of()));

            assertThat(found.stream()
                            .map(one -> one.rule() + " " + one.place().replaceAll("^\\S* \\(|\\)$", ""))
                            .collect(Collectors.toSet()))
                    .as("seed %d: %s reads %s", seed, reader, writer)
                    .isEqualTo(Set.copyOf(expected));
            compatibleCount += found.isEmpty() ? 1 : 0;
        }
        assertThat(compatibleCount).isBetween(SEEDS / 5, SEEDS * 4 / 5);
    }

    /** The variants of one seed make the same choices, except for a few. */
    private static final class RandomType {
        private final Random common;
        private final Random own;
        private final List<String> names = new ArrayList<>();

        RandomType(int seed, int variant) {
            common = new Random(seed * 7919L);
            own = new Random(common.nextLong() + variant * 1_000_003L);
        }

        private int choose(int count) {
            int usual = common.nextInt(count);
            return own.nextInt(12) == 0 ? own.nextInt(count) : usual;
        }

        private String named(String type) {
            String name = "'N" + names.size() + (choose(8) == 0 ? "x'" : "'");
            String aliases = choose(2) == 0 ? "" : ",'aliases':['N" + names.size() + "x']";
            names.add(name);
            return "{'type':'" + type + "','name':" + name + aliases;
        }

        String next(int depth) {
            return switch (choose(depth == 0 ? 4 : 10)) {
                case 0 ->
                    List.of("'int'", "'long'", "'float'", "'double'", "'string'", "'bytes'")
                            .get(choose(6));
                case 1 -> names.isEmpty() ? "'boolean'" : names.get(common.nextInt(1000) % names.size());
                case 2 ->
                    named("enum")
                            + List.of(",'symbols':['A']}", ",'symbols':['A','B']}", ",'symbols':['B'],'default':'B'}")
                                    .get(choose(3));
                case 3 -> named("fixed") + ",'size':" + (1 + choose(2)) + "}";
                case 4 -> "{'type':'array','items':" + next(depth - 1) + "}";
                case 5 -> "{'type':'map','values':" + next(depth - 1) + "}";
                case 6 -> "[" + (choose(2) == 0 ? "'null'," : "") + next(depth - 1) + "," + next(0) + "]";
                default ->
                    named("record") + ",'fields':[{'name':'a','type':" + next(depth - 1) + "},"
                            + List.of("{'name':'b'", "{'name':'c'", "{'name':'d','aliases':['b']")
                                    .get(choose(3))
                            + (choose(3) == 0 ? ",'type':'int','default':0" : ",'type':" + next(depth - 1)) + "}]}";
            };
        }
    }
}
