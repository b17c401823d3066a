package io.tidemark.internal.support.failures;

import org.jspecify.annotations.Nullable;

/**
 * Something that a test has declared in vain: a check that has checked nothing, a fault that could not happen, or code of the test
 * whose exception has not reached it. It fails the test at its end.
 *
 * <pre>{@code
 * new Mistake("eventually() at OrdersTest.java:31", "has checked nothing. Add an assertion");
 * }</pre>
 *
 * @param subject begins the sentence that {@code text} ends
 * @param text says what is wrong, and what to do
 * @param cause the exception of the test's own code, if there is one
 */
public record Mistake(String subject, String text, @Nullable Throwable cause) {
    public Mistake(String subject, String text) {
        this(subject, text, null);
    }

    @Override
    public String toString() {
        return subject + " " + text;
    }
}
