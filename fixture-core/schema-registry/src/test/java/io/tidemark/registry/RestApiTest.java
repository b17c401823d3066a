package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITHOUT_DEFAULT;
import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static io.tidemark.registry.Schemas.avro;
import static io.tidemark.registry.Schemas.json;
import static io.tidemark.registry.Schemas.proto;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the REST API over HTTP, with a log in memory. */
class RestApiTest extends ServedInMemory {
    private static final String ADDRESS = "{'type':'record','name':'Address','fields':[]}";
    private static final SchemaSource WITH_ADDRESS =
            avro("{'name':'a','type':'Address'}").withReference("Address", "address", 1);

    @Test
    void oneSchemaHasOneIdUnderTwoSubjects() {
        assertThat(rest.register("a", EMPTY).id()).isEqualTo(1);
        assertThat(rest.register("b%2Fc", avro("  ")).id()).isEqualTo(1);
        String guid = rest.register("a", EMPTY).at("/guid").asText();

        assertThat(rest.send("GET /schemas/ids/1/versions").text())
                .isEqualTo("[{'subject':'a','version':1},{'subject':'b/c','version':1}]");
        assertThat(rest.send("GET /schemas/ids/1/subjects?offset=1").text()).isEqualTo("['b/c']");
        assertThat(rest.send("GET /schemas/ids/1/schema").body()).isEqualTo(EMPTY.text());
        assertThat(rest.send("GET /subjects/a/versions/latest/schema").body()).isEqualTo(EMPTY.text());
        assertThat(rest.send("GET /schemas/guids/" + guid).id()).isEqualTo(1);
    }

    @Test
    void onlyATransitiveLevelChecksOlderVersions() {
        rest.send("PUT /config/all", "{'compatibility':'BACKWARD_TRANSITIVE'}");
        for (String subject : List.of("latest", "all")) {
            rest.register(subject, EMPTY);
            rest.register(subject, WITH_DEFAULT);
        }

        assertThat(rest.register("latest", WITHOUT_DEFAULT).id()).isEqualTo(3);
        rest.register("all", WITHOUT_DEFAULT).hasError(40901, "version 1");
        assertThat(rest.send("POST /compatibility/subjects/all/versions/latest", WITHOUT_DEFAULT)
                        .text())
                .isEqualTo("{'is_compatible':true}");
        assertThat(rest.send("POST /compatibility/subjects/all/versions?verbose=true", WITHOUT_DEFAULT)
                        .text())
                .contains("'is_compatible':false", "READER_FIELD_MISSING_DEFAULT_VALUE");
    }

    @Test
    void nullableFieldIsNotOptional() {
        rest.register("a", EMPTY);

        rest.register("a", avro("{'name':'a','type':['null','int']}"))
                .hasError(40901, "READER_FIELD_MISSING_DEFAULT_VALUE");
        rest.register("a", json("")).hasError(40901, "SCHEMA_TYPE_CHANGED");
    }

    @Test
    void optionalPropertyCanOnlyBeAddedToAClosedModel() {
        SchemaSource added = json("'type':'object','properties':{'a':{'type':'string'}}");
        rest.register("open", json("'type':'object'"));
        rest.register("closed", json("'type':'object','additionalProperties':false"));

        rest.register("open", added).hasError(40901, "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL");
        assertThat(rest.register("closed", added).id()).isEqualTo(3);
    }

    @Test
    void resolvedFormFindsASchemaWithReferences() {
        rest.register("a", WITH_ADDRESS).hasError(42201, "Reference [Address]");
        rest.register("address", Schemas.whole(SchemaType.AVRO, ADDRESS));
        rest.register("a", WITH_ADDRESS);

        assertThat(rest.send("POST /subjects/a", avro("{'name':'a','type':" + ADDRESS + "}"))
                        .id())
                .isEqualTo(2);
        rest.send("POST /subjects/a", EMPTY).hasError(40403);
    }

    @Test
    void changeInAReferenceIsChecked() {
        rest.register("j1", json("'type':'string'"));
        rest.register("j2", json("'type':'null'"));
        SchemaSource list = json("'items':{'$ref':'item.json'}");
        rest.register("j", list.withReference("item.json", "j1", 1));
        rest.register("p1", proto("int32 a = 1;"));
        rest.register("p2", proto("string a = 1;"));
        SchemaSource outer = proto(
                "syntax = 'proto3'; import 'm.proto'; import 'google/type/date.proto'; message O { M m = 1; google.type.Date d = 2; }");
        rest.register("p", outer.withReference("m.proto", "p1", 1));

        rest.register("j", list.withReference("item.json", "j2", 1)).hasError(40901, "TYPE_CHANGED");
        rest.register("p", outer.withReference("m.proto", "p2", 1)).hasError(40901, "FIELD_SCALAR_KIND_CHANGED");
    }

    @Test
    void notationOnlyCountsWithoutNormalize() {
        rest.register("a", proto("int32 a = 1; M b = 2;"));
        SchemaSource reordered = proto(".M b = 2; int32 a = 1;");

        assertThat(rest.send("POST /subjects/a", proto("int32 a = 1; // amount\n M b = 2;"))
                        .id())
                .isEqualTo(1);
        rest.send("POST /subjects/a", reordered).hasError(40403);
        assertThat(rest.send("POST /subjects/a?normalize=true", reordered).id()).isEqualTo(1);
    }

    @Test
    void permanentDeletionNeedsASoftOneFirst() {
        rest.register("a", EMPTY);
        rest.register("a", WITH_DEFAULT);

        rest.send("DELETE /subjects/a/versions/2?permanent=true").hasError(40407);
        assertThat(rest.send("DELETE /subjects/a/versions/latest").text()).isEqualTo("2");
        rest.send("DELETE /subjects/a/versions/2").hasError(40406);
        assertThat(rest.send("DELETE /subjects/a/versions/2?permanent=true").text())
                .isEqualTo("2");
        rest.send("DELETE /subjects/a?permanent=true").hasError(40405);
        assertThat(rest.send("DELETE /subjects/a").text()).isEqualTo("[1]");
        rest.send("DELETE /subjects/a").hasError(40404);
        assertThat(rest.send("GET /subjects").text()).isEqualTo("[]");
        assertThat(rest.send("GET /subjects?deleted=true").text()).isEqualTo("['a']");
        assertThat(rest.send("GET /schemas/ids/1").id()).isEqualTo(1);
        assertThat(rest.send("DELETE /subjects/a?permanent=true").text()).isEqualTo("[1]");
        rest.send("GET /schemas/ids/1").hasError(40403);
        assertThat(rest.register("a", WITHOUT_DEFAULT).id()).isEqualTo(3);
    }

    @Test
    void softDeletedSchemaReturnsWithItsIdAndTheNextVersion() {
        rest.register("a", EMPTY);
        rest.send("DELETE /subjects/a");

        assertThat(rest.register("a", EMPTY).text()).contains("'version':2,'id':1");
    }

    @Test
    void referencedSchemaCannotBeDeleted() {
        rest.register("address", Schemas.whole(SchemaType.AVRO, ADDRESS));
        rest.register("a", WITH_ADDRESS);

        assertThat(rest.send("GET /subjects/address/versions/1/referencedby").text())
                .isEqualTo("[2]");
        rest.send("DELETE /subjects/address").hasError(42206);
        rest.send("DELETE /subjects/address/versions/1").hasError(42206);
        rest.send("DELETE /subjects/a");
        assertThat(rest.send("DELETE /subjects/address").text()).isEqualTo("[1]");
    }

    @Test
    void confluentsIdIsApicuriosContentId() {
        String artifact = "{'artifactId':'NAME','artifactType':'JSON','firstVersion':{'content':{'content':'{}'}}}";
        JsonNode one = rest.send("POST /apis/registry/v3/groups/default/artifacts", artifact.replace("NAME", "a"))
                .at("/version");
        JsonNode other = rest.send("POST /apis/registry/v3/groups/default/artifacts", artifact.replace("NAME", "b"))
                .at("/version");

        assertThat(rest.send("GET /apis/ccompat/v7/subjects/b/versions/1").id())
                .isEqualTo(one.path("contentId").asInt())
                .isEqualTo(other.path("contentId").asInt());
        assertThat(other.path("globalId").asInt())
                .isNotEqualTo(one.path("globalId").asInt());
        rest.send("GET /apis/ccompat/v7/schemas/ids/" + one.path("globalId")).hasError(40403);
    }

    @Test
    void subjectHasNoLevelOfItsOwnAtFirst() {
        rest.send("PUT /config", "{'compatibility':'FULL'}");

        rest.send("GET /config/a").hasError(40408);
        assertThat(rest.send("GET /config/a?defaultToGlobal=true").text()).isEqualTo("{'compatibilityLevel':'FULL'}");
        rest.send("DELETE /config");
        assertThat(rest.send("GET /config").text()).contains("BACKWARD");
    }

    @Test
    void modesLimitChanges() {
        rest.register("a", EMPTY);
        rest.send("GET /mode/a").hasError(40409);
        rest.send("PUT /mode/a", "{'mode':'READONLY'}");
        assertThat(rest.register("a", EMPTY).id()).isEqualTo(1);
        rest.register("a", WITH_DEFAULT).hasError(42205);
        rest.send("DELETE /subjects/a").hasError(42205);
        rest.send("PUT /mode", "{'mode':'IMPORT'}").hasError(42205);

        String imported = "{'schemaType':'JSON','schema':'{}','id':70,'version':5}";
        rest.send("POST /subjects/b/versions", imported).hasError(42205);
        rest.send("PUT /mode/b", "{'mode':'IMPORT'}");
        rest.send("POST /subjects/b/versions", imported.replace("70", "1")).hasError(42205);
        assertThat(rest.send("POST /subjects/b/versions", imported).text()).contains("'version':5,'id':70");
        rest.send("POST /subjects/b/versions", imported.replace("70", "71").replace("5", "6"))
                .hasError(42207);
        rest.send("DELETE /mode/a");
        assertThat(rest.register("a", WITH_DEFAULT).id()).isEqualTo(71);
    }

    @Test
    void eachContextHasItsOwnIds() {
        rest.register("a", EMPTY);

        assertThat(rest.register(":.eu:a", WITHOUT_DEFAULT).id()).isEqualTo(1);
        assertThat(rest.send("GET /contexts").text()).isEqualTo("['.','.eu']");
        assertThat(rest.send("GET /contexts/.eu/subjects").text()).isEqualTo("[':.eu:a']");
        assertThat(rest.send("GET /schemas/ids/1/schema").body()).isEqualTo(EMPTY.text());
        assertThat(rest.send("GET /schemas/ids/1/schema?subject=:.eu:").body()).isEqualTo(WITHOUT_DEFAULT.text());
    }

    @Test
    void describesItself() {
        assertThat(rest.send("GET /schemas/types").text()).isEqualTo("['AVRO','JSON','PROTOBUF']");
        assertThat(rest.send("GET /v1/metadata/id").text()).contains("'kafka-cluster':'cluster'");
        assertThat(rest.send("GET /v1/metadata/version").text()).contains("8.0.4");
    }

    @Test
    void badRequestsGetTheirCodes() {
        rest.register("a", EMPTY);

        rest.send("GET /subjects/b/versions").hasError(40401);
        rest.send("GET /subjects/a/versions/2").hasError(40402);
        rest.send("GET /subjects/a/versions/0").hasError(42202);
        rest.send("PUT /config", "{'compatibility':'SOME'}").hasError(42203);
        rest.send("PUT /mode", "{'mode':'SOME'}").hasError(42204);
        rest.register("a%00", EMPTY).hasError(42208);
        rest.send("POST /subjects/a", " ".repeat(5_000_000)).hasError(42209);
        rest.send("POST /subjects/a", "{").hasError(400);
        rest.send("PUT /config", "{'alias':'b'}").hasError(422, "[alias]");
        rest.send("GET /exporters").hasError(404);
        rest.send("DELETE /subjects").hasError(405);
    }

    @Test
    void hostileSchemasAreRefused() {
        Stream.of(
                        avro("{'name':'a','type':'Unknown'}"),
                        json("'$ref':'#'"),
                        json("'$ref':'http://example.invalid/a'"),
                        json("'type':'text'"),
                        proto("Unknown a = 1;"),
                        proto("int32 a = 1; int32 b = 1;"))
                .forEach(schema -> rest.register("a", schema).hasError(42201));
    }

    @Test
    void idOfAnUnacknowledgedWriteIsNotReused() {
        log.losesAnswers = true;
        rest.register("a", EMPTY).hasError(50002);
        log.losesAnswers = false;

        assertThat(rest.register("b", WITH_DEFAULT).id()).isEqualTo(2);
    }

    @Test
    void listsSchemasWithFilters() {
        rest.register("a", EMPTY);
        rest.register("a", WITH_DEFAULT);
        rest.register("ab", EMPTY);
        rest.register("b", json(""));
        rest.register(":.eu:a", EMPTY);
        rest.send("DELETE /subjects/ab");

        assertThat(listed("")).containsExactly("a 1", "a 2", "b 1");
        assertThat(listed("subjectPrefix=a&deleted=true")).containsExactly("a 1", "a 2", "ab 1");
        assertThat(listed("latestOnly=true")).containsExactly("a 2", "b 1");
        assertThat(listed("offset=1&limit=1")).containsExactly("a 2");
        assertThat(listed("subjectPrefix=:.eu:")).containsExactly(":.eu:a 1");
        assertThat(listed("subjectPrefix=:*:a&latestOnly=true")).containsExactly(":.eu:a 1", "a 2");
        assertThat(listed("resourceType=topic")).isEmpty();
        assertThat(rest.send("GET /schemas").at("/0"))
                .isEqualTo(rest.send("GET /subjects/a/versions/1").at(""));
    }

    private List<String> listed(String query) {
        return JacksonJson.elements(rest.send("GET /schemas?" + query).at("")).stream()
                .map(schema -> schema.path("subject").asText() + " " + schema.path("version"))
                .toList();
    }

    @Test
    void noSubjectIsAssociatedWithATopic() {
        for (String path : List.of("", "/subjects/a", "/resources/id", "/resources/-/orders?resourceType=topic")) {
            assertThat(rest.send("GET /associations" + path).text()).isEqualTo("[]");
        }
    }

    @Test
    void webPagesAreRefused() throws IOException {
        rest.register("a", EMPTY);

        assertThat(raw("DELETE /subjects/a", "Host: shop.example")).contains(" 403 ", "40301", "header Host");
        assertThat(raw("DELETE /subjects/a", "Host: localhost\r\nOrigin: https://shop.example"))
                .contains(" 403 ", "header Origin");
        assertThat(raw("GET /apis/registry/v3/ids/contentIds/1", "Host: shop.example"))
                .contains(" 403 ", "ForbiddenException");
        assertThat(raw("GET /subjects", "Host: schema-registry:8081")).contains(" 200 ", "[\"a\"]");
    }

    @Test
    void subjectInAUrlIsInUtf8() throws IOException {
        rest.register("k%C3%B6ln", EMPTY);

        assertThat(raw("GET /subjects/k\u00f6ln/versions", "Host: localhost")).endsWith("[1]");
        rest.register("k%F6ln", EMPTY).hasError(400, "[k%F6ln]", "UTF-8");
    }

    /** Java's clients do not send every header and URL. */
    private String raw(String request, String headers) throws IOException {
        URI url = URI.create(rest.url());
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\n" + headers + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
