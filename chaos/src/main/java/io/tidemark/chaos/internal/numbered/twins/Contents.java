package io.tidemark.chaos.internal.numbered.twins;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Names;
import io.tidemark.internal.content.fields.Times;
import io.tidemark.internal.content.secrets.SecretRule;
import io.tidemark.internal.support.html.Html;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What twins have in common in each field of one place. */
final class Contents {
    /** A field with so few different texts is a decision, not an id. */
    private static final int MOST_CHOICES = 4;

    private static final int LONGEST_VALUE = 80;

    /** Only the name of their place says what these fields hold. */
    private static final Set<String> UNNAMED = Set.of("value", "field");

    /** A search engine replaces the document with this id. */
    private static final Pattern DOCUMENT_ID = Pattern.compile(".*\\.(_id|objectID)");

    /** How a field is compared. */
    enum Role {
        /** It is equal for twins, and tells the effects of one input apart. */
        CONTENT,

        /** It is equal for twins, or follows the clock. Its name suggests that a fault may change it. */
        DOUBTED,

        /** It is a date or a time that is equal for twins, or follows the clock. */
        TIME,

        /** It differs between twins, so it is compared only with itself: between repeats, and across a second delivery. */
        VARYING,

        /** The database generates it, it is an optimistic lock, or the test ignores it. */
        WAIVED
    }

    private final Place place;
    private final Ids ids;
    private final boolean hasItemsInAnArray;
    private final Baseline baseline;
    private final Allowances allowances;
    private final Map<String, Role> roles = new TreeMap<>();

    /** Varying fields with a few texts. One input must not get two of them. */
    private final Set<String> decisions = new TreeSet<>();

    /** Varying fields that always have a value. */
    private final Set<String> filled = new TreeSet<>();

    /** Decisions that went one way for the first twins, and then another way for good, each with a sentence. */
    private final Map<String, String> drifting = new TreeMap<>();

    /**
     * @param effects those of each undisturbed input that has all of its effects, in the order of the input
     * @param isShared true if an effect may belong to several inputs. Its content then depends on how they were polled
     */
    Contents(
            Place place,
            Map<Sample, List<Effect>> effects,
            boolean isShared,
            Ids ids,
            Baseline baseline,
            Allowances allowances) {
        this.place = place;
        this.ids = ids;
        this.baseline = baseline;
        this.allowances = allowances;
        Times times = baseline.times();
        Collection<List<Sample>> twins = effects.keySet().stream()
                .collect(Collectors.groupingBy(Sample::position))
                .values();
        List<Effect> all = effects.values().stream().flatMap(List::stream).toList();
        this.hasItemsInAnArray = place.has(Place.Trait.ITEMS)
                && ids.links(all, baseline.numbers()).stream()
                        .filter(path -> path.startsWith("body"))
                        .allMatch(path -> path.contains("[]"));
        for (String path : place.with(all).paths()) {
            Map<Sample, List<String>> values = new HashMap<>();
            effects.forEach((sample, own) -> values.put(
                    sample,
                    own.stream()
                            .map(effect -> valueAt(path, effect, sample.number()))
                            .sorted()
                            .toList()));
            List<String> seen = all.stream()
                    .flatMap(effect -> effect.valuesAt(path).stream())
                    .toList();
            boolean isTime = seen.stream().anyMatch(times::isTime);
            boolean isDoubted = Doubts.isBookkeeping(path) || isOfPartition(values) || isOfEnvelope(path);
            if (allowances.ignores(place, path) || place.generated().contains(path) || baseline.isLock(place, path)) {
                roles.put(path, Role.WAIVED);
            } else if (!isShared && twins.stream().allMatch(same -> agree(same, values, times))) {
                roles.put(path, isTime ? Role.TIME : isDoubted ? Role.DOUBTED : Role.CONTENT);
            } else {
                roles.put(path, Role.VARYING);
                if (!isShared && all.stream().noneMatch(effect -> isEmpty(path, effect))) {
                    filled.add(path);
                }
                if (!isShared
                        && !isTime
                        && !isDoubted
                        && seen.stream().distinct().count() <= MOST_CHOICES
                        && seen.stream().noneMatch(Gauge::isNumber)) {
                    decisions.add(path);
                    learnDrift(path, twins, values);
                }
            }
        }
    }

    private static boolean agree(List<Sample> twins, Map<Sample, List<String>> values, Times times) {
        List<String> first = values.getOrDefault(twins.getFirst(), List.of());
        return twins.stream().allMatch(twin -> Effect.areSame(values.getOrDefault(twin, List.of()), first, times));
    }

    private void learnDrift(String path, Collection<List<Sample>> twins, Map<Sample, List<String>> values) {
        Set<List<String>> later = new HashSet<>();
        for (List<Sample> same : twins) {
            List<List<String>> inOrder = same.stream()
                    .map(twin -> values.getOrDefault(twin, List.of()))
                    .toList();
            List<Integer> changes = IntStream.range(1, inOrder.size())
                    .filter(i -> !inOrder.get(i).equals(inOrder.get(i - 1)))
                    .boxed()
                    .toList();
            if (changes.size() > 1) {
                return;
            }
            changes.forEach(i -> later.add(inOrder.get(i)));
        }
        if (later.size() == 1) {
            drifting.put(
                    path,
                    isSecret(path)
                            ? "another value"
                            : Html.shortened(later.iterator().next().toString(), LONGEST_VALUE));
        }
    }

    /** Returns true if the partition of the input decides the value. It may be the name of the instance or of its thread. */
    private static boolean isOfPartition(Map<Sample, List<String>> values) {
        Map<String, Set<List<String>>> byPartition = new HashMap<>();
        values.forEach((sample, own) -> {
            if (!own.isEmpty()) {
                byPartition
                        .computeIfAbsent(String.valueOf(sample.input().partition()), first -> new HashSet<>())
                        .add(own);
            }
        });
        return byPartition.values().stream().allMatch(different -> different.size() == 1)
                && Set.copyOf(byPartition.values()).size() > 1;
    }

    String valueAt(String path, Effect effect, long number) {
        return String.join(", ", ids.masked(effect.valuesAt(path), number));
    }

    static boolean isEmpty(String path, Effect effect) {
        return effect.valuesAt(path).stream().allMatch(value -> value.isEmpty() || value.equals("null"));
    }

    List<String> with(Role... wanted) {
        Set<Role> some = Set.of(wanted);
        return roles.keySet().stream()
                .filter(path -> some.contains(roles.get(path)))
                .toList();
    }

    Map<String, String> drifting() {
        return Collections.unmodifiableMap(drifting);
    }

    /** Returns true for a field that all items of a bulk request share, such as their count. */
    boolean isOfEnvelope(String path) {
        return place.has(Place.Trait.ITEMS)
                && (!path.startsWith("body") || (hasItemsInAnArray && !path.contains("[]")));
    }

    boolean mayBeLock(String path) {
        return baseline.mayBeLock(place, path);
    }

    boolean isDecision(String path) {
        return decisions.contains(path);
    }

    /** Returns the fields of {@link Role#CONTENT} in which the effects of two twins differ. */
    List<String> differences(Effect one, long number, Effect usual, long ofUsual) {
        return with(Role.CONTENT).stream()
                .filter(path -> !valueAt(path, one, number).equals(valueAt(path, usual, ofUsual)))
                .toList();
    }

    /** Returns the other fields in which an effect is unlike all effects of a twin, and those that no twin has. */
    List<String> lesserDifferences(Effect one, long number, List<Effect> usual, long ofUsual, Times times) {
        return Stream.of(
                        with(Role.DOUBTED, Role.TIME).stream()
                                .filter(path -> usual.stream()
                                        .noneMatch(other -> Effect.areSame(
                                                ids.masked(one.valuesAt(path), number),
                                                ids.masked(other.valuesAt(path), ofUsual),
                                                times))),
                        filled.stream().filter(path -> isEmpty(path, one)),
                        one.fields().keySet().stream()
                                .filter(path -> !roles.containsKey(path) && !allowances.ignores(place, path)))
                .flatMap(paths -> paths)
                .toList();
    }

    /** Returns true if there is a sign that a fault may change a field of {@link #lesserDifferences} without harm. */
    boolean mayChange(String path) {
        return !roles.containsKey(path) || roles.get(path) == Role.DOUBTED || Doubts.isBookkeeping(path);
    }

    /** Returns the varying fields in which two effects of one input differ. */
    List<String> differencesOfRepeat(Effect one, Effect first, Times times) {
        return with(Role.VARYING).stream()
                .filter(path -> !Effect.areSame(one.valuesAt(path), first.valuesAt(path), times))
                .toList();
    }

    /** Returns a field that may be an idempotency key, is that of its input alone, and is equal in two of its requests. */
    Optional<String> sharedKey(Effect one, Effect first, long number) {
        return with(Role.CONTENT, Role.VARYING).stream()
                .filter(path -> place.kind() == Place.Kind.REQUESTS
                        && (Names.isIdempotencyKey(path)
                                || (place.has(Place.Trait.ITEMS)
                                        && DOCUMENT_ID.matcher(path).matches())))
                .filter(path -> !isEmpty(path, one) && one.valuesAt(path).equals(first.valuesAt(path)))
                .filter(path -> roles.get(path) == Role.VARYING
                        || !ids.masked(one.valuesAt(path), number).equals(one.valuesAt(path)))
                .findFirst();
    }

    boolean isSecret(String path) {
        return (place.kind() == Place.Kind.TOPIC ? SecretRule.hidesFieldOfRecord(path) : SecretRule.hidesField(path))
                || (SecretRule.hidesUnder(place.name()) && UNNAMED.contains(path));
    }

    /** Returns a value without the ids of its input, as the name of a difference may have it; nothing if it is a secret. */
    Optional<String> quoted(String path, Effect effect, long number) {
        return SecretRule.hidesInDifference(path) || isSecret(path) || effect.isSecret()
                ? Optional.empty()
                : Optional.of(Html.shortened(valueAt(path, effect, number).replaceAll("\\p{Cc}+", " "), LONGEST_VALUE));
    }

    /** Returns for example {@code value.state is [already used] instead of [used]}. */
    String describe(String path, Effect one, long number, Effect usual, long ofUsual) {
        return isSecret(path)
                        || Stream.of(one, usual).anyMatch(effect -> effect.isSecret() || effect.hasSecretPairAt(path))
                ? path + " differs"
                : path + " is " + shown(path, one, number, number) + " instead of "
                        + shown(path, usual, ofUsual, number);
    }

    private String shown(String path, Effect effect, long number, long shownNumber) {
        return effect.valuesAt(path).isEmpty()
                ? "absent"
                : "["
                        + Html.shortened(
                                valueAt(path, effect, number).replace("<n>", Long.toString(shownNumber)), LONGEST_VALUE)
                        + "]";
    }
}
