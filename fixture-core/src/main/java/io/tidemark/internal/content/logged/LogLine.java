package io.tidemark.internal.content.logged;

import org.jspecify.annotations.Nullable;

/**
 * Something that is logged at WARN or above.
 *
 * @param isError false for a warning
 * @param thread the name of the thread that has logged it; an asynchronous logger passes it on in another
 */
public record LogLine(
        boolean isError, String message, @Nullable Throwable thrown, String logger, String thread) {}
