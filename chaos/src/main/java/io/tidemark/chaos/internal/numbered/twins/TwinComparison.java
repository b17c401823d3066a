package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the effects of one input in one place with those of its twin, and its repeats with each other. */
final class TwinComparison {
    /** The header by which a receiver of Standard Webhooks drops a repeat. */
    private static final String KEY_OF_A_WEBHOOK = "webhook-id";

    private final PerInput rule;
    private final Contents contents;
    private final Place place;
    private final Doubts doubts;
    private final Sample sample;
    private final List<Effect> own;
    private final PerInput.Twin twin;
    private final Times times;
    private final List<Deviation> found = new ArrayList<>();

    TwinComparison(PerInput rule, Place place, Sample sample, List<Effect> own, PerInput.Twin twin, Times times) {
        this.rule = rule;
        this.contents = rule.contents();
        this.place = place;
        this.doubts = new Doubts(place);
        this.sample = sample;
        this.own = own;
        this.twin = twin;
        this.times = times;
    }

    /** Returns all deviations, the most telling one first. */
    List<Deviation> deviations() {
        List<Effect> missing = new ArrayList<>(twin.effects());
        List<Effect> matched = new ArrayList<>();
        List<Effect> repeats = new ArrayList<>();
        List<Effect> different = new ArrayList<>();
        for (Effect effect : own) {
            Optional<Effect> match =
                    missing.stream().filter(usual -> isLike(effect, usual)).findFirst();
            match.ifPresent(missing::remove);
            (match.isPresent()
                            ? matched
                            : twin.effects().stream().anyMatch(usual -> isLike(effect, usual)) ? repeats : different)
                    .add(effect);
        }
        // A call that has failed may be marked as such, and needs no effects.
        if (sample.isDue()) {
            different.forEach(effect -> onDifferent(effect, missing));
        }
        repeats.forEach(
                effect -> onRepeat(effect, matched, own.size() > twin.effects().size()));
        if (sample.isDue()) {
            if (!missing.isEmpty()) {
                add(
                        Damage.LOST,
                        "",
                        own.size() < twin.effects().size()
                                ? count()
                                : left() + ", but one of the usual ones is missing",
                        null);
            }
            matched.stream().filter(effect -> !rule.isShared(effect)).forEach(this::onMatch);
        }
        return found;
    }

    private boolean isLike(Effect effect, Effect usual) {
        return rule.isShared(effect) || differences(effect, usual).isEmpty();
    }

    private List<String> differences(Effect effect, Effect usual) {
        return contents.differences(effect, sample.number(), usual, twin.number());
    }

    private String left() {
        return "left " + place.count(own.size());
    }

    private String count() {
        int usual = twin.effects().size();
        return left() + (own.isEmpty() && usual == 1 ? "" : " instead of " + (usual == 0 ? "none" : usual));
    }

    private String describe(String path, Effect effect, Effect usual) {
        return contents.describe(path, effect, sample.number(), usual, twin.number());
    }

    /** It takes the place of the most similar missing effect, or else is one more. */
    private void onDifferent(Effect effect, List<Effect> missing) {
        Optional<Effect> replaced = missing.stream()
                .min(Comparator.comparing(usual -> differences(effect, usual).size()));
        if (replaced.isPresent()) {
            Effect usual = replaced.get();
            missing.remove(usual);
            for (String path : differences(effect, usual)) {
                boolean hasSign = Names.isErrorText(path)
                        || contents.mayBeLock(path)
                        || doubts.mayBeLog()
                        || (place.kind() == Place.Kind.TABLE && Contents.isEmpty(path, usual));
                add(
                        Damage.UNEXPECTED,
                        path,
                        left() + ", but " + describe(path, effect, usual),
                        doubts.ofValue(path, hasSign, false),
                        true);
            }
            onMatch(effect);
        } else if (twin.effects().isEmpty()) {
            add(Damage.UNEXPECTED, "", count(), doubts.ofExtra());
        } else {
            Effect usual = twin.effects().getFirst();
            String path = differences(effect, usual).getFirst();
            add(
                    Damage.UNEXPECTED,
                    path,
                    count() + ", and in one of them " + describe(path, effect, usual),
                    doubts.ofExtra());
        }
    }

    private void onMatch(Effect effect) {
        for (String path : contents.lesserDifferences(effect, sample.number(), twin.effects(), twin.number(), times)) {
            add(
                    Damage.UNEXPECTED,
                    path,
                    left() + ", but " + describe(path, effect, twin.effects().getFirst()),
                    doubts.ofValue(path, contents.mayChange(path), true));
        }
    }

    private void onRepeat(Effect effect, List<Effect> matched, boolean isOneMore) {
        long number = sample.number();
        Effect first = matched.stream()
                .filter(earlier ->
                        contents.differences(effect, number, earlier, number).isEmpty())
                .min(Comparator.comparing(earlier ->
                        contents.differencesOfRepeat(effect, earlier, times).size()))
                .orElse(own.getFirst());
        // A batch that is sent again may have other inputs beside this one.
        List<String> differing = rule.isShared(effect) || rule.isShared(first)
                ? List.of()
                : contents.differencesOfRepeat(effect, first, times);
        for (String path : differing) {
            boolean isOtherDecision =
                    contents.isDecision(path) && twin.effects().size() == 1;
            if (isOtherDecision || rule.allowsRepeats()) {
                add(
                        Damage.UNEXPECTED,
                        path,
                        left() + ", and in a later one " + contents.describe(path, effect, number, first, number),
                        isOtherDecision ? null : doubts.ofUnequalRepeat(path, contents.isOfEnvelope(path)));
            }
        }
        List<String> otherIds = rule.isShared(effect) || rule.isShared(first) ? List.of() : headersWithNewIds(effect);
        List<String> otherTimes = rule.isShared(effect) || rule.isShared(first) || hasSameKey(effect, first)
                ? List.of()
                : fieldsWithNewTimes(effect).stream()
                        .filter(path -> !differing.contains(path))
                        .toList();
        if (rule.allowsRepeats()) {
            otherIds.forEach(name -> askAboutRepeat("header " + name));
            otherTimes.forEach(this::askAboutTime);
        }
        if (!rule.allowsRepeats() && isOneMore) {
            onForbiddenRepeat(
                    effect,
                    first,
                    differing.stream()
                            .filter(path -> !contents.isOfEnvelope(path))
                            .toList(),
                    otherIds,
                    otherTimes);
        }
    }

    /**
     * Adds a repeat with the line that allows it. That line covers only an equal repeat, or one that has the same key and differs in
     * what describes its attempt. Each other difference is a question of its own.
     */
    private void onForbiddenRepeat(
            Effect effect, Effect first, List<String> differing, List<String> otherIds, List<String> otherTimes) {
        Optional<String> key = contents.sharedKey(effect, first, sample.number());
        Optional<String> header = sharedHeaders(effect, first).findFirst();
        Doubt doubt = doubts.ofRepeat(kindOf(effect), key.orElse(""), differing);
        if (doubt != null && key.isEmpty() && header.isPresent()) {
            String name = doubt.difference() + " with the same header " + header.get();
            doubt = (otherIds.isEmpty() && otherTimes.isEmpty()) || doubts.mayBeLog()
                    ? doubt.narrowedTo(name)
                    : doubt.named(name);
        }
        add(Damage.DUPLICATED, "", count(), doubt);
        if (doubt != null && !doubts.mayBeLog()) {
            // Without a key, the line names the fields that differ.
            Predicate<String> matters = name -> (key.isEmpty() && header.isEmpty()) || !Doubts.describesAttempt(name);
            differing.stream().filter(matters.and(path -> key.isPresent())).forEach(this::askAboutRepeat);
            otherIds.stream().filter(matters).forEach(name -> askAboutRepeat("header " + name));
            otherTimes.stream().filter(path -> header.isEmpty()).forEach(this::askAboutTime);
        }
    }

    private void askAboutRepeat(String path) {
        askAboutRepeat(path, doubts.ofUnequalRepeat(path, true));
    }

    private void askAboutTime(String path) {
        askAboutRepeat(path, doubts.ofRepeatedTime(path));
    }

    private void askAboutRepeat(String path, Doubt doubt) {
        add(Damage.UNEXPECTED, path, left() + ", and a later one has another " + path, doubt);
    }

    /** Returns true if both requests have the same idempotency key, in a field or in a header. */
    private boolean hasSameKey(Effect repeat, Effect first) {
        return contents.sharedKey(repeat, first, sample.number()).isPresent()
                || sharedHeaders(repeat, first)
                        .anyMatch(name -> Names.isIdempotencyKey(name) || name.equals(KEY_OF_A_WEBHOOK));
    }

    /** Returns the headers that have an id of the input alone, and are equal in both requests. */
    private Stream<String> sharedHeaders(Effect repeat, Effect first) {
        return first.ids().entrySet().stream()
                .filter(id -> id.getValue().equals(repeat.ids().get(id.getKey()))
                        && twin.effects().stream()
                                .noneMatch(usual -> usual.ids().containsValue(id.getValue())))
                .map(Map.Entry::getKey)
                .sorted();
    }

    /** Returns the headers in which requests like this one have more ids than the twin has requests. */
    private List<String> headersWithNewIds(Effect repeat) {
        return effectsLike(repeat)
                .flatMap(effect -> effect.ids().keySet().stream())
                .distinct()
                .sorted()
                .filter(header -> hasNewValue(repeat, effect -> effect.ids().get(header)))
                .toList();
    }

    /** Returns the fields in which requests like this one have more times than the twin has requests. A time series keeps each. */
    private List<String> fieldsWithNewTimes(Effect repeat) {
        return contents.with(Contents.Role.TIME, Contents.Role.VARYING).stream()
                .filter(path -> place.kind() == Place.Kind.REQUESTS
                        && repeat.valuesAt(path).stream().anyMatch(times::isTime)
                        && hasNewValue(repeat, effect -> effect.valuesAt(path)))
                .toList();
    }

    private boolean hasNewValue(Effect repeat, Function<Effect, @Nullable Object> value) {
        return effectsLike(repeat).map(value).distinct().count()
                > twin.effects().stream().filter(other -> isLike(repeat, other)).count();
    }

    private Stream<Effect> effectsLike(Effect repeat) {
        return own.stream()
                .filter(other -> contents.differences(repeat, sample.number(), other, sample.number())
                        .isEmpty());
    }

    /** Returns what tells an effect from the other ones of its input, so that a waiver for a query does not cover a mutation. */
    private String kindOf(Effect effect) {
        return twin.effects().stream()
                .flatMap(other -> differences(effect, other).stream())
                .flatMap(path -> contents
                        .quoted(path, effect, sample.number())
                        .map(value -> " where " + path + " is " + (value.isEmpty() ? "absent" : value))
                        .stream())
                .findFirst()
                .orElse("");
    }

    private void add(Damage damage, String field, String what, @Nullable Doubt doubt) {
        add(damage, field, what, doubt, damage == Damage.LOST);
    }

    private void add(Damage damage, String field, String what, @Nullable Doubt doubt, boolean isUnfinished) {
        boolean isFinal = damage != Damage.LOST && (field.isEmpty() || !rule.mayBeUpdated(place));
        found.add(new Deviation(damage, place, sample.input(), field, "", what, List.of(), isUnfinished, isFinal, doubt)
                .shownBy(own));
    }
}
