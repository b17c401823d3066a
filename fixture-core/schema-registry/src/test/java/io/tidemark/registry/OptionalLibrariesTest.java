package io.tidemark.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import io.tidemark.broker.pattern.BoundedPattern;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.registry.internal.format.Formats;
import io.tidemark.registry.schema.SchemaType;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecordBase;
import org.junit.jupiter.api.Test;

class OptionalLibrariesTest {
    @Test
    void missingFormatNamesItsLibraryAndOthersWork() throws Exception {
        URL[] jars = Stream.of(Formats.class, BoundedPattern.class, JsonValue.class)
                .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                .toArray(URL[]::new);
        try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Class<?> types = loader.loadClass(SchemaType.class.getName());
            Method parse = loader.loadClass(Formats.class.getName()).getMethod("parse", types, String.class, Map.class);

            assertThat(parse.invoke(null, types.getField("JSON").get(null), "{}", Map.of()))
                    .isNotNull();
            Map.of("AVRO", "org.apache.avro:avro", "PROTOBUF", "wire-schema-jvm")
                    .forEach((type, library) -> assertThatThrownBy(() ->
                                    parse.invoke(null, types.getField(type).get(null), "{}", Map.of()))
                            .cause()
                            .hasMessageContaining(library));
        }
    }

    @Test
    void confluentsSerdeIsPreferred() {
        assertThat(new SerdeChoice(SpecificRecordBase.class, "value.deserializer").config(name -> true))
                .isEqualTo(Map.of(
                        "value.deserializer",
                        "io.confluent.kafka.serializers.KafkaAvroDeserializer",
                        "specific.avro.reader",
                        "true"));
    }

    @Test
    void missingSerdesAreNamed() {
        assertThatThrownBy(() -> new SerdeChoice(DynamicMessage.class, "key.serializer").config(name -> false))
                .hasMessageContainingAll("KafkaProtobufSerializer", "ProtobufKafkaSerializer");
    }
}
