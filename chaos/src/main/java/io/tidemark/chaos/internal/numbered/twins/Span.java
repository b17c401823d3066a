package io.tidemark.chaos.internal.numbered.twins;

import java.util.List;

/**
 * The input between two moments of rest.
 *
 * @param due those that must have their effects
 * @param unknown those that may have them or not, such as calls that have failed
 * @param undone those that the application has rejected or set aside, and that must have none
 */
record Span(List<Sample> due, List<Sample> unknown, List<Sample> undone) {
    int doubtful() {
        return unknown.size() + undone.size();
    }
}
