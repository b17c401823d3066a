package io.tidemark.conformance.internals;

import java.util.Map;
import org.mockito.MockMakers;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;

/**
 * Creates objects of Apache Kafka's internal classes, of which only some methods work. It uses Mockito because the
 * constructors of these classes would start parts of a real broker.
 */
public final class StandIn {
    private StandIn() {}

    /** @param methods the answers by method name; all other methods fail */
    static <T> T of(Class<T> type, Map<String, Answer<?>> methods) {
        Answer<?> byName = call -> {
            String name = call.getMethod().getName();
            if (name.equals("toString")) {
                return type.getSimpleName();
            }
            if (!methods.containsKey(name)) {
                throw unavailable(type.getSimpleName() + "." + name);
            }
            return methods.get(name).answer(call);
        };
        return Mockito.mock(
                type,
                Mockito.withSettings()
                        .mockMaker(MockMakers.SUBCLASS)
                        .defaultAnswer(byName)
                        .stubOnly());
    }

    public static UnsupportedOperationException unavailable(String part) {
        return new UnsupportedOperationException("The case needs [" + part
                + "] inside Apache Kafka's server: add a stand-in for it, or leave the case out");
    }
}
