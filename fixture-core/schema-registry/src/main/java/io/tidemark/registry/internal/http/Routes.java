package io.tidemark.registry.internal.http;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.registry.schema.RegistryError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the handler of a request. Routes are added before the server starts. */
final class Routes {
    private final List<Route> routes = new ArrayList<>();

    private record Route(String method, List<String> pattern, Function<RestCall, Object> handler) {
        boolean matches(List<String> path) {
            return path.size() == pattern.size()
                    && IntStream.range(0, path.size())
                            .allMatch(index ->
                                    isWildcard(index) || pattern.get(index).equals(path.get(index)));
        }

        boolean isWildcard(int index) {
            return pattern.get(index).equals("*");
        }
    }

    /**
     * @param path has a {@code *} for each variable segment
     * @param handler returns the text of the response, or a value to send as JSON
     */
    void add(String method, String path, Function<RestCall, Object> handler) {
        routes.add(new Route(method, Stream.of(path.split("/")).skip(1).toList(), handler));
    }

    String answer(RestCall call) {
        List<Route> matching =
                routes.stream().filter(route -> route.matches(call.path())).toList();
        RegistryError error = matching.isEmpty() ? RegistryError.UNKNOWN_PATH : RegistryError.WRONG_METHOD;
        Route route = matching.stream()
                .filter(one -> one.method().equals(call.method()))
                .findFirst()
                .orElseThrow(() -> error.exception("Tidemark's schema registry does not serve " + call.method() + " /"
                        + String.join("/", call.path())));
        List<String> variables = IntStream.range(0, call.path().size())
                .filter(route::isWildcard)
                .mapToObj(call.path()::get)
                .toList();
        Object answer = route.handler()
                .apply(new RestCall(call.method(), variables, call.query(), call.body(), call.context()));
        return answer instanceof String text ? text : JsonValue.of(answer).toString();
    }
}
