package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static io.tidemark.registry.Schemas.WITH_DEFAULT;
import static io.tidemark.registry.Schemas.avro;
import static io.tidemark.registry.Schemas.json;
import static io.tidemark.registry.Schemas.proto;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.registry.schema.SchemaSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Metadata, rule sets and tags. */
class ContractTest extends ServedInMemory {
    private static final String REGISTER = "POST /subjects/a/versions";
    private static final String OWNER = "'metadata':{'tags':{'R.a':['PII','SECRET']},'properties':{'owner':'shop'}}";
    private static final String RULES =
            "'ruleSet':{'domainRules':[{'name':'positive','kind':'CONDITION','type':'CEL','expr':'message.a > 0'}]}";

    @Test
    void contractIsReturnedWithItsSchema() {
        String guid = rest.send(REGISTER, WITH_DEFAULT, OWNER + "," + RULES)
                .at("/guid")
                .asText();

        for (String path : List.of(
                "/schemas/ids/1",
                "/schemas/guids/" + guid,
                "/subjects/a/versions/1",
                "/schemas?ruleType=CEL",
                "/subjects/a/metadata?key=owner&value=shop")) {
            assertThat(rest.send("GET " + path).text()).contains(OWNER, RULES);
        }
        assertThat(rest.send("GET /schemas?ruleType=ENCRYPT").text()).isEqualTo("[]");
        rest.send("GET /subjects/a/metadata?key=owner&value=shop&key=major&value=2")
                .hasError(40403);
    }

    @Test
    void otherContractIsAnotherSchema() {
        Rest.Reply plain = rest.register("a", EMPTY);
        Rest.Reply owned = rest.send(REGISTER, EMPTY, OWNER);

        assertThat(owned.id()).isEqualTo(2);
        assertThat(owned.at("/guid")).isNotEqualTo(plain.at("/guid"));
        assertThat(rest.send("POST /subjects/a", EMPTY).id()).isEqualTo(1);
        assertThat(rest.send(
                                "POST /subjects/b/versions",
                                EMPTY,
                                "'ruleSet':{'domainRules':[]},'metadata':{'sensitive':null,'properties':{'owner':'shop'},'tags':{'R.a':['SECRET','PII']}}")
                        .at("/guid"))
                .isEqualTo(owned.at("/guid"));
        rest.send("POST /subjects/a", EMPTY, RULES).hasError(40403, "with this metadata and rule set");
    }

    @Test
    void partThatIsLeftOutIsInherited() {
        rest.send(REGISTER, EMPTY, OWNER);

        assertThat(rest.register("a", EMPTY).id()).isEqualTo(1);
        assertThat(rest.send("POST /subjects/a", EMPTY).id()).isEqualTo(1);
        assertThat(rest.send(REGISTER, "{" + RULES + "}").text()).contains("'version':2", OWNER, RULES, "fields");
        assertThat(rest.send(REGISTER, WITH_DEFAULT, "'metadata':{}").text())
                .contains(RULES)
                .doesNotContain("metadata");
        assertThat(new SubjectHandle(store, "a").register(EMPTY).version()).isEqualTo(2);
    }

    @Test
    void versionInTheMetadataIsKeptCurrent() {
        rest.send(REGISTER, EMPTY, "'metadata':{'properties':{'confluent:version':'0'}}");

        assertThat(rest.register("a", WITH_DEFAULT).text()).contains("'confluent:version':'2'");
        assertThat(rest.register("a", EMPTY).text()).contains("'version':1", "'confluent:version':'1'");
    }

    @Test
    void malformedContractIsRefused() {
        rest.send(REGISTER, EMPTY, "'metadata':{'properties':['a']}").hasError(400, "[metadata.properties]");
        rest.send(REGISTER, EMPTY, "'ruleSet':[]").hasError(400, "[ruleSet]");
        rest.register("a", EMPTY);
        rest.send(REGISTER, "{'schema':{'type':'int'}," + OWNER + "}").hasError(42201, "as a string");
    }

    @Test
    void tagsOfAvroArePropagated() {
        assertPropagated(
                avro(
                        "{'name':'a','type':'int','confluent:tags':['PII']},{'name':'gone','type':'int','confluent:tags':['X']}"),
                avro("{'name':'b','type':'int','default':0},{'name':'a','type':'int','confluent:tags':['OWN']}"),
                avro("{'name':'b','type':'int','default':0},{'name':'a','type':'int','confluent:tags':['OWN','PII']}"));
    }

    @Test
    void tagsOfJsonSchemaArePropagated() {
        assertPropagated(
                json("'properties':{'a':{'confluent:tags':['PII']},'gone':{'confluent:tags':['X']}}"),
                json("'properties':{'a':{'title':'new'}}"),
                json("'properties':{'a':{'title':'new','confluent:tags':['PII']}}"));
    }

    @Test
    void tagsOfProtobufArePropagated() {
        assertPropagated(
                proto(
                        "option (confluent.message_meta).tags = 'M'; oneof o { int32 a = 1 [(confluent.field_meta) = {tags: ['PII']}]; }"),
                proto("oneof o { int32 a = 1 [(confluent.field_meta) = {doc: 'new'}]; }"),
                proto(
                        "syntax = 'proto3'; import 'confluent/meta.proto'; message M { option (confluent.message_meta) = {tags: ['M']}; oneof o { int32 a = 1 [(confluent.field_meta) = {doc: 'new', tags: ['PII']}]; } }"));
    }

    private void assertPropagated(SchemaSource tagged, SchemaSource next, SchemaSource expected) {
        String propagate = "'propagateSchemaTags':true";
        assertThat(rest.send(REGISTER, tagged, propagate).id()).isEqualTo(1);

        assertThat(rest.send(REGISTER, next, propagate).id()).isEqualTo(2);

        assertThat(rest.schemaOf("a"))
                .isEqualTo(store.candidate("a", expected).schema().text());
        assertThat(rest.send(REGISTER, next, propagate).id()).isEqualTo(2);
    }
}
