package io.tidemark.registry;

import io.tidemark.registry.schema.SchemaSource;
import io.tidemark.registry.schema.SchemaType;

/** Short notations for schemas, with single quotes. */
final class Schemas {
    static final SchemaSource EMPTY = avro("");
    static final SchemaSource WITH_DEFAULT = avro("{'name':'a','type':'int','default':0}");
    static final SchemaSource WITHOUT_DEFAULT = avro("{'name':'a','type':'int'}");

    private Schemas() {}

    static SchemaSource avro(String fields) {
        return whole(SchemaType.AVRO, "{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    static SchemaSource json(String keywords) {
        return whole(SchemaType.JSON, "{" + keywords + "}");
    }

    static SchemaSource proto(String body) {
        return whole(
                SchemaType.PROTOBUF,
                body.startsWith("syntax") ? body : "syntax = 'proto3'; message M { " + body + " }");
    }

    static SchemaSource whole(SchemaType type, String text) {
        return SchemaSource.of(type, text.replace('\'', '"'));
    }
}
