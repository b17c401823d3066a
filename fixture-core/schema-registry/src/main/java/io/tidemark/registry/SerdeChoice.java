package io.tidemark.registry;

import io.tidemark.internal.support.names.Supertypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Chooses a serializer or deserializer of Confluent or Apicurio for a type. All of them are optional, so they are known
 * only by name.
 *
 * @param setting for example {@code value.serializer}
 */
record SerdeChoice(Class<?> type, String setting) {
    private static final String CONFLUENT = "io.confluent.kafka.serializers.";
    private static final String APICURIO = "io.apicurio.registry.serde.";

    /** The name of a class without its ending, and the settings for writing and for reading. */
    private record Serde(String stem, Map<String, String> writing, Map<String, String> reading) {}

    static boolean isOnClassPath(String className) {
        return SerdeChoice.class.getResource("/" + className.replace('.', '/') + ".class") != null;
    }

    /** @throws IllegalArgumentException if no class for the type is present */
    Map<String, String> config(Predicate<String> isPresent) {
        boolean isReading = setting.endsWith(".deserializer");
        List<String> missing = new ArrayList<>();
        for (Serde serde : serdes()) {
            String name = serde.stem() + (isReading ? "Deserializer" : "Serializer");
            if (isPresent.test(name)) {
                Map<String, String> config = new TreeMap<>(isReading ? serde.reading() : serde.writing());
                config.put(setting, name);
                return config;
            }
            missing.add(name);
        }
        throw new IllegalArgumentException(
                "No serde for [" + type.getName() + "] is on the class path: add the library of one of " + missing);
    }

    private List<Serde> serdes() {
        String part = setting.substring(0, setting.indexOf('.'));
        // Confluent's serializers do this by default.
        Map<String, String> register = Map.of("apicurio.registry.auto-register", "true");
        Map<String, String> returnClass = typeAs("apicurio.registry.deserializer." + part + ".return-class");
        if (Supertypes.include(type, "org.apache.avro.generic.GenericContainer")) {
            String isSpecific = String.valueOf(Supertypes.include(type, "org.apache.avro.specific.SpecificRecord"));
            return List.of(
                    new Serde(CONFLUENT + "KafkaAvro", Map.of(), Map.of("specific.avro.reader", isSpecific)),
                    new Serde(
                            APICURIO + "avro.AvroKafka",
                            register,
                            Map.of("apicurio.registry.use-specific-avro-reader", isSpecific)));
        }
        if (Supertypes.include(type, "com.google.protobuf.Message")) {
            return List.of(
                    new Serde(
                            CONFLUENT + "protobuf.KafkaProtobuf",
                            Map.of(),
                            typeAs("specific.protobuf." + part + ".type")),
                    new Serde(APICURIO + "protobuf.ProtobufKafka", register, returnClass));
        }
        // Apicurio cannot derive a JSON Schema from a class.
        return List.of(
                new Serde(CONFLUENT + "json.KafkaJsonSchema", Map.of(), typeAs("json." + part + ".type")),
                new Serde(
                        APICURIO + "jsonschema.JsonSchemaKafka",
                        Map.of("apicurio.registry.find-latest", "true"),
                        returnClass));
    }

    /** Tells a deserializer which class to create, unless the type stands for any message. */
    private Map<String, String> typeAs(String name) {
        boolean isAnyMessage = List.of("com.google.protobuf.Message", "com.google.protobuf.DynamicMessage")
                .contains(type.getName());
        return isAnyMessage ? Map.of() : Map.of(name, type.getName());
    }
}
