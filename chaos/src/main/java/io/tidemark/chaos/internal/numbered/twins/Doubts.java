package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.effects.Place.Trait;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Names;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The questions about differences in one place. A name or a status only chooses between a question and a finding: both fail
 * {@code verify()}.
 */
record Doubts(Place place) {
    private static final String IS_HARMLESS = "Is that harmless?";

    /** Returns true if the name of the place suggests that it records each attempt. */
    boolean mayBeLog() {
        return !Names.doubtAbout(place.name()).isEmpty();
    }

    /** Returns true if there is a sign that an attempt which fails writes here too: it may be a log, or a request that only reads. */
    boolean mayBeOfAttempts() {
        return mayBeLog() || place.has(Trait.ANSWERED_WITH_200);
    }

    private Doubt ofLog() {
        return new Doubt(
                "further entries " + place.where(),
                "Is " + place.name() + " meant to record each attempt?",
                true,
                true);
    }

    /** Returns true for a place that is less telling than the other effects of an application, such as a cache. */
    boolean isSecondary() {
        return ofPlace().isPresent() || place.has(Trait.UNNAMED);
    }

    /** Returns the question that covers every difference in the place but a loss, if there is one. */
    Optional<Doubt> ofPlace() {
        if (place.has(Trait.READ_BACK)) {
            return Optional.of(new Doubt(
                    "differences in the intermediate topic " + place.name(),
                    "Is the application the only reader of " + place.name() + ", as with a retry topic?",
                    true,
                    true));
        }
        return place.has(Trait.EXPIRING)
                ? Optional.of(new Doubt(
                        "differences in the cache " + place.name(),
                        "Are these keys only locks or cache entries?",
                        true,
                        true))
                : Optional.empty();
    }

    /** Returns the doubt about a deviation in a secondary place. */
    Doubt ofSecondary(Deviation deviation) {
        Doubt own = deviation.doubt();
        // A sum that falls short is a loss too, unless its field may be bookkeeping.
        if (deviation.damage() == Damage.LOST
                || (deviation.damage() == Damage.WRONG_VALUE && !deviation.isFinal() && own == null)) {
            return ofLoss();
        }
        String kind = deviation.damage() == Damage.DUPLICATED ? "unequal repeats " : "unusual effects ";
        return ofPlace()
                .map(all -> place.has(Trait.READ_BACK)
                        ? all.narrowedTo("further or other records in the intermediate topic " + place.name())
                        : all)
                .orElseGet(() ->
                        own != null ? own.asNoise(true) : new Doubt(kind + place.where(), IS_HARMLESS, false, true));
    }

    /** A reader may drop repeats, and still need each record. So no other line allows a loss. */
    private Doubt ofLoss() {
        if (place.has(Trait.READ_BACK)) {
            return new Doubt(
                    "losses in the intermediate topic " + place.name(),
                    "Is it harmless that a record of " + place.name() + " is lost?",
                    true,
                    true);
        }
        return place.has(Trait.EXPIRING)
                ? new Doubt(
                        "losses in the cache " + place.name(),
                        "Is it harmless that a write to these keys is lost?",
                        true,
                        true)
                : new Doubt("losses " + place.where(), IS_HARMLESS, false, true);
    }

    /** For a request that lacks, and whose retry may have been refused because the service had carried it out without answering. */
    Doubt ofConflict() {
        return new Doubt(
                "requests " + place.where() + " that were answered only with 409",
                "The response to an earlier attempt may not have reached the proxy. Does 409 mean that the service has carried the request out?",
                true,
                true);
    }

    /** For an effect beside the usual ones, with other content. */
    @Nullable
    Doubt ofExtra() {
        return mayBeLog() ? ofLog() : null;
    }

    /**
     * For an effect that comes again, where the test has not allowed repeats.
     *
     * @param kind tells it from the other effects of its input in this place, for example {@code " where body.type is quote"}
     * @param key a field that may be an idempotency key, and is equal in both; empty if there is none
     * @param differing the fields in which it differs from the first one
     */
    @Nullable
    Doubt ofRepeat(String kind, String key, Collection<String> differing) {
        if (!key.isEmpty()) {
            return ofKey(kind, key);
        }
        if (mayBeLog()) {
            return ofLog();
        }
        if ((place.has(Trait.ANSWERED_WITH_200) || (place.has(Trait.PATCHED) && !differing.isEmpty()))
                && (Names.isReading(place.name()) || differing.stream().allMatch(Names::isOfAnAttempt))) {
            return ofReading("repeats " + place.where() + kind
                    + (differing.isEmpty() ? "" : " with another " + String.join(", ", differing)));
        }
        if (!differing.isEmpty()) {
            return null;
        }
        String difference = "equal repeats " + place.where() + kind;
        return place.has(Trait.PATCHED) ? ofReading(difference) : new Doubt(difference, IS_HARMLESS, false, false);
    }

    private Doubt ofKey(String kind, String key) {
        return new Doubt(
                "repeats " + place.where() + kind + " with the same " + key,
                (place.has(Trait.ITEMS)
                                ? "Does the service drop or overwrite an item whose "
                                : "Does the service drop a request whose ")
                        + key + " it has seen before"
                        + (place.has(Trait.ANSWERED_WITH_200) ? ", or does the request only read?" : "?"),
                true,
                mayBeLog());
    }

    private static Doubt ofReading(String difference) {
        return new Doubt(
                difference,
                "Does this request only read, or does the service drop or overwrite what it has got before?",
                true,
                false);
    }

    /**
     * For more effects than usual, where they do not name their input.
     *
     * @param key a field that has the usual number of different values; empty if there is none
     */
    Doubt ofSurplus(String key) {
        if (!key.isEmpty()) {
            return ofKey("", key);
        }
        if (mayBeLog()) {
            return ofLog();
        }
        String difference = "repeats " + place.where() + " that name no input";
        return place.has(Trait.ANSWERED_WITH_200) || place.has(Trait.PATCHED)
                ? ofReading(difference)
                : new Doubt(difference, IS_HARMLESS, false, false);
    }

    /**
     * For a repeat that the test has allowed, with another generated value.
     *
     * @param hasSign true if more than its name suggests that the value does not matter
     */
    Doubt ofUnequalRepeat(String path, boolean hasSign) {
        return ofUnequalRepeat(path, hasSign, "To keep an id equal in each attempt, derive it from the input.");
    }

    /** For a repeat that the test has allowed, with another time. */
    Doubt ofRepeatedTime(String path) {
        return ofUnequalRepeat(
                path,
                true,
                "To keep a time equal in each attempt, take it from the input, such as the timestamp of the record.");
    }

    private Doubt ofUnequalRepeat(String path, boolean hasSign, String advice) {
        return mayBeLog()
                ? ofLog()
                : new Doubt(
                        "repeats " + place.where() + " with another " + path,
                        advice + " Can the receivers recognize a repeat although its " + path + " differs?",
                        hasSign || Names.isOfAnAttempt(path) || isBookkeeping(path),
                        true);
    }

    /** For a field or a sum with another value than usual. */
    Doubt ofValue(String path, boolean hasSign, boolean mayBeNoise) {
        return new Doubt(
                "another value in " + place.name() + "." + path,
                hasSign
                        ? "Is " + place.name() + "." + path + " only bookkeeping, which a fault may change?"
                        : IS_HARMLESS,
                hasSign,
                mayBeNoise);
    }

    /** Returns true if the name of a field or an HTTP header suggests that it describes one attempt to send a request. */
    static boolean describesAttempt(String name) {
        return Names.isOfAnAttempt(name) || isBookkeeping(name);
    }

    /** Returns true for a value such as {@code REJECTED}. */
    static boolean isWordOfFailure(String value) {
        return value.matches("[A-Za-z_ -]{1,40}") && Names.isAboutFailure(value);
    }

    /** Returns true if the name of a field suggests a counter of attempts, a time or the name of an instance. */
    static boolean isBookkeeping(String path) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        return Names.isBookkeeping(name) || Names.isOfWorker(name);
    }
}
