package io.tidemark.registry.internal.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tidemark.internal.modules.RegistryAccess.WantedFields;
import io.tidemark.internal.support.json.JsonForms;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Interprets a message of Protobuf as plain values: its well-known types, maps, unsigned numbers and default values. */
record ProtobufMeaning(WantedFields wanted) {
    /** No well-known type has more fields. Each of them needs all its default values. */
    private static final int MOST_WELL_KNOWN_FIELDS = 8;

    private static final Pattern WRAPPER =
            Pattern.compile("google\\.protobuf\\.((Double|Float|U?Int(32|64)|Bool|String|Bytes|List)?Value|Struct)");

    @Nullable
    Object of(Message message) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : shownFieldsOf(message)) {
            if (hasDefault(field) || message.hasField(field)) {
                fields.put(field.getName(), of(field, message.getField(field)));
            }
        }
        if (!message.getUnknownFields().asMap().isEmpty()) {
            fields.put("unknown fields", message.getUnknownFields().toByteString());
            return fields;
        }
        try {
            return wellKnown(message.getDescriptorForType().getFullName(), fields);
        } catch (DateTimeException | ArithmeticException | NumberFormatException isNoValueOfItsType) {
            return fields;
        }
    }

    private static boolean hasDefault(FieldDescriptor field) {
        return !field.hasPresence() || field.hasDefaultValue();
    }

    /** Returns the fields that are set or wanted. */
    private Collection<FieldDescriptor> shownFieldsOf(Message message) {
        Descriptor type = message.getDescriptorForType();
        List<FieldDescriptor> all = type.getFields();
        if (wanted.isAll()
                || all.size() <= Math.max(MOST_WELL_KNOWN_FIELDS, wanted.names().size())) {
            return all;
        }
        Set<FieldDescriptor> shown = new LinkedHashSet<>(message.getAllFields().keySet());
        boolean hasDefaults = false;
        for (String name : wanted.names()) {
            FieldDescriptor field = type.findFieldByName(name);
            hasDefaults |= field != null && hasDefault(field) && shown.add(field);
        }
        if (hasDefaults) {
            // One more field stands for the others, so that JSON with only some of the defaults is not equal to the
            // message.
            all.stream()
                    .filter(field -> hasDefault(field) && !shown.contains(field))
                    .findFirst()
                    .ifPresent(shown::add);
        }
        return shown;
    }

    private static @Nullable Object wellKnown(String type, Map<String, @Nullable Object> fields) {
        if (WRAPPER.matcher(type).matches()) {
            return fields.isEmpty() || fields.containsKey("null_value")
                    ? null
                    : fields.values().iterator().next();
        }
        ToIntFunction<String> number = name -> fields.get(name) instanceof Number found ? found.intValue() : 0;
        long seconds = fields.get("seconds") instanceof Number found ? found.longValue() : 0;
        return switch (type) {
            case "google.protobuf.Timestamp" ->
                Instant.ofEpochSecond(seconds, number.applyAsInt("nanos")).toString();
            case "google.protobuf.Duration" ->
                Duration.ofSeconds(seconds, number.applyAsInt("nanos")).toString();
            case "google.type.Date" ->
                LocalDate.of(number.applyAsInt("year"), number.applyAsInt("month"), number.applyAsInt("day"))
                        .toString();
            case "google.type.TimeOfDay" ->
                LocalTime.of(
                                number.applyAsInt("hours"),
                                number.applyAsInt("minutes"),
                                (int) seconds,
                                number.applyAsInt("nanos"))
                        .toString();
            case "google.type.Decimal" -> new BigDecimal(String.valueOf(fields.get("value")));
            case "confluent.type.Decimal" ->
                fields.get("value") instanceof ByteString unscaled
                        ? new BigDecimal(new BigInteger(unscaled.toByteArray()), number.applyAsInt("scale"))
                        : fields;
            default -> fields;
        };
    }

    private @Nullable Object of(FieldDescriptor field, Object value) {
        if (value instanceof List<?> list) {
            return field.isMapField()
                    ? mapOf(field, list)
                    : list.stream().map(element -> of(field, element)).toList();
        }
        return switch (field.getType()) {
            case MESSAGE, GROUP -> of((Message) value);
            case UINT32, FIXED32 -> Integer.toUnsignedLong((Integer) value);
            case UINT64, FIXED64 -> new BigInteger(Long.toUnsignedString((Long) value));
            default -> value;
        };
    }

    private Object mapOf(FieldDescriptor field, List<?> entries) {
        FieldDescriptor key = field.getMessageType().findFieldByNumber(1);
        FieldDescriptor value = field.getMessageType().findFieldByNumber(2);
        Map<String, @Nullable Object> map = new TreeMap<>();
        for (Object entry : entries) {
            map.put(
                    String.valueOf(of(key, ((Message) entry).getField(key))),
                    of(value, ((Message) entry).getField(value)));
        }
        return Map.of(JsonForms.MAP, map);
    }
}
