package io.tidemark.internal.support.names;

import java.util.function.Supplier;

/**
 * Describes something that a wait has not found. The names that do exist are only looked up when the message is
 * written.
 *
 * <pre>{@code
 * throw new IllegalArgumentException(
 *         "Missing: " + new MissingName("the topic itself", "oders", () -> new KnownNames("topics", topics)));
 * }</pre>
 *
 * @param what what is missing, for example {@code the group itself}
 */
public record MissingName(String what, String name, Supplier<KnownNames> known) {
    @Override
    public String toString() {
        return what + ". " + known.get().insteadOf(name);
    }
}
