package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the places that only work from before a burst writes, such as the relay of a row that is left in an outbox. That work races with
 * the input, so one replay in which it has come first is the proof, whichever that is.
 */
final class EarlierWork {
    private final Set<Outcome> beforeInput = new HashSet<>();

    /** Notes what a replay has written before its input. */
    void onInput(Outcome soFar) {
        beforeInput.add(soFar);
    }

    /** Returns the places of an undisturbed outcome that some replay has written completely before its input. */
    Set<Target> onlyPlacesOf(Outcome whole) {
        Set<Target> places = new HashSet<>();
        for (Outcome early : beforeInput) {
            early.requests().stream()
                    .map(Outcome.Request::target)
                    .distinct()
                    .filter(target -> countOf(target, early.requests()) >= countOf(target, whole.requests()))
                    .forEach(places::add);
            early.places().stream()
                    .filter(whole.places()::contains)
                    .map(Target::of)
                    .forEach(places::add);
        }
        return places;
    }

    private static long countOf(Target target, List<Outcome.Request> requests) {
        return requests.stream()
                .filter(request -> request.target().equals(target))
                .count();
    }
}
