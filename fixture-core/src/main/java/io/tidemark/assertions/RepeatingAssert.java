package io.tidemark.assertions;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.errors.UnsupportedByBackendException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.api.Condition;
import org.assertj.core.util.CheckReturnValue;
import org.jspecify.annotations.Nullable;

/**
 * Makes the methods of AssertJ that run the test's own code, such as {@code satisfies} and {@code matches}, wait like any other
 * assertion. That code may run many times, so it should have no side effects. {@code satisfies} and {@code satisfiesAnyOf} with
 * a lambda need AssertJ 3.22 for this.
 *
 * <pre>{@code
 * assertThat(cluster.partition("orders", 0)).eventually().matches(orders -> orders.highWatermark() > 100);
 * }</pre>
 *
 * @param <A> the type of the assertions
 * @param <T> the type of the object that is checked
 */
@ApiStatus.Experimental
@SuppressWarnings("deprecation") // IntelliJ IDEA knows CheckReturnValue by this name.
public abstract class RepeatingAssert<A extends RepeatingAssert<A, T>, T> extends AbstractAssert<A, T> {
    private static final Set<String> SKIPS = Set.of(
            "org.opentest4j.TestAbortedException",
            "org.junit.internal.AssumptionViolatedException",
            "org.testng.SkipException");

    protected RepeatingAssert(T actual, Class<A> type) {
        super(actual, type);
    }

    // ResultNeeded says why the overriding methods must not have the annotation.

    /** Makes each of the following assertions wait until it holds. */
    @CheckReturnValue
    public abstract A eventually();

    /** Makes each of the following assertions wait until it holds, for at most this time each. */
    @CheckReturnValue
    public abstract A eventually(Duration timeout);

    /** Runs an assertion of AssertJ when, and as often as, the earlier calls of the chain demand. */
    protected abstract A verify(Runnable assertion);

    /** Returns true if repeating the test's code cannot help: the backend lacks a feature, or an assumption has skipped the test. */
    protected static boolean endsTheWait(RuntimeException thrown) {
        return thrown instanceof UnsupportedByBackendException
                || Stream.<Class<?>>iterate(thrown.getClass(), Objects::nonNull, Class::getSuperclass)
                        .anyMatch(type -> SKIPS.contains(type.getName()));
    }

    @Override
    public A is(Condition<? super T> condition) {
        return verify(() -> super.is(condition));
    }

    @Override
    public A isNot(Condition<? super T> condition) {
        return verify(() -> super.isNot(condition));
    }

    @Override
    public A has(Condition<? super T> condition) {
        return verify(() -> super.has(condition));
    }

    @Override
    public A doesNotHave(Condition<? super T> condition) {
        return verify(() -> super.doesNotHave(condition));
    }

    @Override
    public A satisfies(Condition<? super T> condition) {
        return verify(() -> super.satisfies(condition));
    }

    @Override
    protected A satisfiesForProxy(Consumer<? super T>[] assertions) {
        return verify(() -> UnknownState.<T>keepThrough(assertions, all -> super.satisfiesForProxy(all)));
    }

    @Override
    protected A satisfiesAnyOfForProxy(Consumer<? super T>[] assertions) {
        return verify(() -> UnknownState.<T>keepThrough(assertions, all -> super.satisfiesAnyOfForProxy(all)));
    }

    @Override
    public <S> A isInstanceOfSatisfying(Class<S> type, Consumer<S> assertions) {
        return verify(() -> super.isInstanceOfSatisfying(type, assertions));
    }

    @Override
    public A matches(Predicate<? super T> predicate) {
        return verify(() -> super.matches(predicate));
    }

    @Override
    public A matches(Predicate<? super T> predicate, String description) {
        return verify(() -> super.matches(predicate, description));
    }

    @Override
    public A doesNotMatch(Predicate<? super T> predicate) {
        return doesNotMatch(predicate, "given");
    }

    @Override
    public A doesNotMatch(Predicate<? super T> predicate, String description) {
        // A test can call this method with any version of AssertJ, and older ones do not have it.
        return verify(() -> {
            if (predicate.test(actual)) {
                throw failure("%nExpecting %s not to match the %s predicate", actual, description);
            }
        });
    }

    // After usingComparator or usingEquals, the comparisons run the test's code too.

    @Override
    public A isEqualTo(@Nullable Object other) {
        return verify(() -> super.isEqualTo(other));
    }

    @Override
    public A isNotEqualTo(@Nullable Object other) {
        return verify(() -> super.isNotEqualTo(other));
    }

    @Override
    public A isIn(@Nullable Object... values) {
        return verify(() -> super.isIn(values));
    }

    @Override
    public A isIn(Iterable<?> values) {
        return verify(() -> super.isIn(values));
    }

    @Override
    public A isNotIn(@Nullable Object... values) {
        return verify(() -> super.isNotIn(values));
    }

    @Override
    public A isNotIn(Iterable<?> values) {
        return verify(() -> super.isNotIn(values));
    }
}
