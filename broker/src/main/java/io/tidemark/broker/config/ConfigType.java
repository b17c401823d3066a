package io.tidemark.broker.config;

import io.tidemark.broker.text.BooleanSetting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The type of a config's value, with Kafka's id for it in DescribeConfigs responses. */
public enum ConfigType {
    /** The type of configs that Kafka does not define. */
    UNKNOWN(0, "text"),
    BOOLEAN(1, "true or false"),
    STRING(2, "text"),
    INT(3, "a whole number of 32 bits"),
    SHORT(4, "a whole number of 16 bits"),
    LONG(5, "a whole number of 64 bits"),
    DOUBLE(6, "a number"),
    LIST(7, "values separated by commas"),
    CLASS(8, "a class name"),
    PASSWORD(9, "text");

    private final byte id;
    private final String description;

    ConfigType(int id, String description) {
        this.id = (byte) id;
        this.description = description;
    }

    /** Returns Kafka's id on the wire. */
    public byte id() {
        return id;
    }

    /** Parses a value into a Boolean, String, Integer, Short, Long, Double or immutable list of String. */
    Object parse(String name, String text) {
        String trimmed = text.trim();
        try {
            return switch (this) {
                case BOOLEAN ->
                    BooleanSetting.ofWord(trimmed)
                            .orElseThrow(() -> InvalidConfigException.of(name, text, description));
                case STRING, CLASS -> trimmed;
                case PASSWORD, UNKNOWN -> text;
                case INT -> Integer.valueOf(trimmed);
                case SHORT -> Short.valueOf(trimmed);
                case LONG -> Long.valueOf(trimmed);
                case DOUBLE -> Double.valueOf(trimmed);
                case LIST -> parseList(name, trimmed);
            };
        } catch (NumberFormatException e) {
            throw InvalidConfigException.of(name, text, description);
        }
    }

    /** Parses a list. As in Kafka, an item that is listed twice counts once (KIP-1161). */
    private static List<String> parseList(String name, String text) {
        if (text.isEmpty()) {
            return List.of();
        }
        Set<String> parts = new LinkedHashSet<>();
        for (String part : text.split(",", -1)) {
            if (part.isBlank()) {
                throw InvalidConfigException.of(name, text, "values separated by single commas, and none at the end");
            }
            parts.add(part.trim());
        }
        return List.copyOf(parts);
    }
}
