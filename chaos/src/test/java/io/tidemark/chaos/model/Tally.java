package io.tidemark.chaos.model;

import io.tidemark.assertions.AuditAssert;
import io.tidemark.assertions.ClusterAssert;
import io.tidemark.assertions.MetricsAssert;
import io.tidemark.assertions.TidemarkAssertions;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the claims that were checked, and knows which assertions they have called. Thread-safe. */
final class Tally {
    private static final Pattern METHOD = Pattern.compile("\\w+(?=\\()");

    /** These assertions are about load that keeps running, and the applications of the model stand still between two calls. */
    private static final Set<String> ON_LOAD = Set.of(
            "hasAdvancingHighWatermark",
            "hasMonotonicHighWatermark",
            "hasLastStableOffsetCaughtUp",
            "hasNoStallLongerThan");

    /** The members of the model accept every record, so these are never true. ShareGroupIT has a true claim for each. */
    private static final Set<String> NEVER_TRUE = Set.of("hasReleased", "hasRejected");

    enum Result {
        TRUE_AND_PASSED,
        TRUE_AND_REFUSED,
        FALSE_AND_REJECTED
    }

    private final Map<Result, Long> all = new ConcurrentHashMap<>();
    private final Map<Result, Long> whenProcessed = new ConcurrentHashMap<>();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /** @param type the class that {@code assertThat} has returned */
    void add(Class<?> type, String java, Result result) {
        all.merge(result, 1L, Long::sum);
        if (java.contains(".whenProcessed(")) {
            whenProcessed.merge(result, 1L, Long::sum);
        }
        METHOD.matcher(java).results().forEach(method -> seen.add(name(type, method.group(), result)));
    }

    /** Returns the public assertions on topics, partitions, groups and transactions that lack a true or a false claim. */
    List<String> missing() {
        return Stream.of(TidemarkAssertions.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .<Class<?>>map(Method::getReturnType)
                .filter(type -> type != ClusterAssert.class && type != MetricsAssert.class && type != AuditAssert.class)
                .flatMap(type -> Stream.concat(methodsOf(type), Stream.of("throughout"))
                        .filter(method -> !ON_LOAD.contains(method))
                        .flatMap(method -> Stream.of(Result.TRUE_AND_PASSED, Result.FALSE_AND_REJECTED)
                                .filter(result -> result == Result.FALSE_AND_REJECTED || !NEVER_TRUE.contains(method))
                                .map(result -> name(type, method, result))))
                .filter(name -> !seen.contains(name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Includes the methods of the assertions that they lead to, such as those on JSON. */
    private static Stream<String> methodsOf(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                .flatMap(method -> Stream.concat(
                        Stream.of(method.getName()),
                        method.getReturnType() != type
                                        && method.getReturnType()
                                                .getPackageName()
                                                .equals(type.getPackageName())
                                ? methodsOf(method.getReturnType())
                                : Stream.empty()));
    }

    private static String name(Class<?> type, String method, Result result) {
        return type.getSimpleName() + "." + method + " " + result;
    }

    @Override
    public String toString() {
        return "Claims: " + new TreeMap<>(all) + ", of these with whenProcessed: " + new TreeMap<>(whenProcessed);
    }
}
