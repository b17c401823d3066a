package io.tidemark.chaos.internal.engine.waiting;

/**
 * What a waiting verdict sees many times a second.
 *
 * @param missing the number of outputs that are missing or not right yet
 * @param work rises when the application gets on with its input, also if that completes no output. It has a limit for a
 *     given input, or the wait would not end
 * @param hasChanged true if the output or the input has changed since the last look
 */
public record OutputStatus(int missing, long work, boolean hasChanged) {}
