package io.tidemark.chaos.internal.engine.effects;

import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.SecretRule;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A record, a row or a request.
 *
 * @param key the key of a record, or the primary key of a row; empty if it has none
 * @param fields the values by their paths, such as {@code value.items[].sku} or {@code balance}
 * @param where for example {@code bills-0 offset 7}
 * @param ids the headers of a request by which its service may recognize a repeat. They are not compared between twins
 */
public record Effect(String key, Map<String, List<String>> fields, String where, Map<String, String> ids) {
    public Effect(String key, Map<String, List<String>> fields, String where) {
        this(key, fields, where, Map.of());
    }

    /** Returns true if its key is the name of a secret, as the field {@code password} of a hash in Redis is. */
    public boolean isSecret() {
        return SecretRule.hidesUnder(key);
    }

    /** Returns true if a value at a path is that of a pair with the name of a secret. */
    public boolean hasSecretPairAt(String path) {
        return IntStream.range(0, valuesAt(path).size()).anyMatch(index -> SecretRule.hidesInPair(fields, path, index));
    }

    /** Returns true if it differs from another effect only in times that have followed the clock. */
    public boolean isSameAs(Effect other, Times times) {
        return equals(other)
                || (key.equals(other.key)
                        && fields.keySet().equals(other.fields.keySet())
                        && fields.keySet().stream()
                                .allMatch(path -> areSame(valuesAt(path), other.valuesAt(path), times)));
    }

    /** Returns true if two lists of values differ only in times that have followed the clock. */
    public static boolean areSame(List<String> one, List<String> other, Times times) {
        return one.size() == other.size()
                && IntStream.range(0, one.size()).allMatch(i -> times.areSame(one.get(i), other.get(i)));
    }

    public List<String> valuesAt(String path) {
        return fields.getOrDefault(path, List.of());
    }
}
