package io.tidemark.registry;

import static io.tidemark.registry.Schemas.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest extends ServedInMemory {
    /** In each schema, a reference leads to the type TYPE. A wrong target would hide a change of it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'definitions':{'a':{'id':'#amount','type':'TYPE'}},'properties':{'p':{'$ref':'#amount'}}",
                "'id':'http://shop.invalid/a/','definitions':{'a':{'id':'b','type':'TYPE'}},'items':{'$ref':'http://shop.invalid/a/b#'}",
                "'$id':'urn:shop:order','$defs':{'zip':{}},'properties':{'to':{'$id':'urn:shop:address','$defs':{'zip':{'type':'TYPE'}},'properties':{'zip':{'$ref':'#/$defs/zip'}}}}",
                "'$id':'http://shop.invalid','$defs':{'a':{'$id':'a/','$defs':{'b':{'$id':'b','type':'TYPE'}}}},'items':{'$ref':'/a/b'}",
                "'$defs':{'a':{'$dynamicAnchor':'item','type':'TYPE'}},'items':{'$ref':'#item'}",
                "'$defs':{'a':{'$id':'a','$anchor':'x'},'b':{'$id':'b','$anchor':'x','type':'TYPE'}},'items':{'$ref':'b#x'}",
                "'$defs':{'a':{'const':{'$anchor':'x'}},'enum':{'$anchor':'x','type':'TYPE'}},'items':{'$ref':'#x'}",
                "'definitions':{'a':{'type':'TYPE'}},'items':{'$id':'item.json','items':{'$ref':'#/definitions/a'}}",
                "'$schema':'http://json-schema.org/draft-07/schema#','definitions':{'a':{'$id':'a','type':'TYPE'},'b':{'$id':'b/a'}},'items':{'$id':'b/','$ref':'a'}",
                "'properties':{'schema':{'$ref':'http://json-schema.org/draft-07/schema#'},'id':{'type':'TYPE'}}"
            })
    void referenceLeadsToItsTarget(String keywords) {
        registerAndServe("a", json(keywords.replace("TYPE", "integer")));

        rest.register("a", json(keywords.replace("TYPE", "string"))).hasError(40901, "TYPE_CHANGED");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "^\\p{Letter}+$ K\u00f6ln K0ln",
                "^\\p{digit}+$ \u0664\u0662 x",
                "^\\p{General_Category=Lowercase_Letter}\\P{Lu}$ ab aB",
                "^\\p{Script=Greek}$ \u03c0 p",
                "^\\u{1F600}\\u00f6$ \ud83d\ude00\u00f6 \u00f6",
                "^${[^]}$|^{[^]}$ {a} {ab}",
                "^[[a&&]$ & b",
                "^(?!x-) name x-name",
                "(.*a){25}b aaaaaaaaaaaaaaaaaaaaaaaaab aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
            })
    void patternMeansWhatItDoesInEcmaScript(String pattern, String matching, String other) {
        String closed = "'type':'object','additionalProperties':false,";
        registerAndServe(
                "a", json(closed + "'patternProperties':{" + JacksonJson.write(pattern) + ":{'type':'string'}}"));

        rest.register("a", json(closed + "'properties':{'" + matching + "':{'type':'null'}}"))
                .hasError(40901, "NOT_COVERED");
        assertThat(rest.register("a", json(closed + "'properties':{'" + other + "':{'type':'null'}}"))
                        .id())
                .isEqualTo(2);
    }

    @Test
    void invalidPatternIsRefused() {
        rest.register("a", json("'patternProperties':{'(':{}}")).hasError(42201, "Unclosed group");
        rest.register("a", json("'patternProperties':{'\\\\p{Lettuce}':{}}")).hasError(42201, "Lettuce");
    }
}
