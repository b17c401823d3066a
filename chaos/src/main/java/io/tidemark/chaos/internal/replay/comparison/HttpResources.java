package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.replay.comparison.Outcome.Request;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which requests go to one resource. A query may name the resource, as in {@code /stock?sku=7}, or carry its new state, as in
 * {@code /orders/7?status=PAID}. In doubt it is state, so that a stale request is found.
 */
public final class HttpResources {
    private HttpResources() {}

    /**
     * Returns the {@linkplain Request#path path} of a target. The key of an input record in it shows what names the resource.
     *
     * @param keys those of the input records
     */
    public static String pathOf(String target, Set<String> keys) {
        String[] parts = target.split("\\?", 2);
        if (Stream.of(parts[0].split("/", -1)).anyMatch(keys::contains)) {
            return parts[0] + "?";
        }
        String naming = Stream.of(parts)
                .skip(1)
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .filter(pair -> keys.contains(pair.substring(pair.indexOf('=') + 1)))
                .sorted()
                .collect(Collectors.joining("&"));
        return naming.isEmpty() ? parts[0] : parts[0] + "?" + naming;
    }

    /** Without such a key, the query names the resource if the path has no id, and the request needs no state from the query. */
    static String of(Request request) {
        String path = request.service() + " " + request.path();
        boolean deletesFromCollection = request.method().equals("DELETE")
                && request.name().contains("?/")
                && !request.name().endsWith("?");
        if (!deletesFromCollection
                && (request.path().contains("?")
                        || request.name().contains("?")
                        || !(request.method().equals("DELETE") || hasBody(request)))) {
            return path;
        }
        Map<String, List<String>> query = new TreeMap<>(request.fields());
        query.keySet().removeIf(field -> !field.startsWith("query"));
        return query.isEmpty() ? path : path + "?" + query;
    }

    private static boolean hasBody(Request request) {
        return request.fields().entrySet().stream()
                .anyMatch(field ->
                        field.getKey().startsWith("body") && !field.getValue().equals(List.of("{}")));
    }
}
