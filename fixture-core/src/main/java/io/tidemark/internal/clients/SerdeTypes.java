package io.tidemark.internal.clients;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;

/**
 * Maps the types of keys and values to Kafka's serializers and deserializers.
 *
 * <pre>{@code
 * Serializer<Long> serializer = SerdeTypes.of(Long.class).serializer();
 * }</pre>
 */
public final class SerdeTypes {
    private static final Map<Class<?>, Supplier<Serde<?>>> SERDES = serdes();

    private SerdeTypes() {}

    private static Map<Class<?>, Supplier<Serde<?>>> serdes() {
        Map<Class<?>, Supplier<Serde<?>>> serdes = new LinkedHashMap<>();
        serdes.put(String.class, Serdes::String);
        serdes.put(byte[].class, Serdes::ByteArray);
        serdes.put(Integer.class, Serdes::Integer);
        serdes.put(Long.class, Serdes::Long);
        serdes.put(Short.class, Serdes::Short);
        serdes.put(Float.class, Serdes::Float);
        serdes.put(Double.class, Serdes::Double);
        serdes.put(UUID.class, Serdes::UUID);
        serdes.put(ByteBuffer.class, Serdes::ByteBuffer);
        serdes.put(Bytes.class, Serdes::Bytes);
        serdes.put(Void.class, Serdes::Void);
        return serdes;
    }

    public static boolean isKnown(Class<?> type) {
        return SERDES.containsKey(type);
    }

    @SuppressWarnings("unchecked")
    public static <T> Serde<T> of(Class<T> type) {
        Supplier<Serde<?>> serde = SERDES.get(type);
        if (serde == null) {
            throw unknown(type);
        }
        return (Serde<T>) serde.get();
    }

    /**
     * Returns the class for a type argument.
     *
     * @param hasOtherSerde is asked about classes that Kafka has no serde for
     */
    public static Class<?> classOf(Type type, Predicate<Class<?>> hasOtherSerde) {
        if (type instanceof GenericArrayType array && array.getGenericComponentType() == byte.class) {
            return byte[].class;
        }
        if (type instanceof Class<?> named && (SERDES.containsKey(named) || hasOtherSerde.test(named))) {
            return named;
        }
        throw unknown(type);
    }

    private static IllegalArgumentException unknown(Type type) {
        String known = String.join(
                ", ", SERDES.keySet().stream().map(Class::getSimpleName).toList());
        return new IllegalArgumentException("No serializer is known for [" + type.getTypeName() + "]: use one of "
                + known + ", or make the client with Clients and a serializer of your own");
    }
}
