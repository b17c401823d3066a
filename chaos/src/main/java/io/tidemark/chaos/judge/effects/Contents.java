package io.tidemark.chaos.judge.effects;

import io.tidemark.effects.Fields;
import io.tidemark.effects.Names;
import io.tidemark.html.Html;
import io.tidemark.secrets.SecretRule;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The fields of one place that are equal for all twins, and so are compared. */
final class Contents {
    /** A field with so few different texts is a decision, not an id. */
    private static final int MOST_CHOICES = 4;

    private static final int LONGEST_VALUE = 80;

    /** Only the name of their place says what these fields hold. */
    private static final Set<String> UNNAMED = Set.of("value", "field");

    private final Ids ids;
    private final boolean holdsSecrets;
    private final Set<String> compared = new TreeSet<>();
    private final Set<String> leftOut = new TreeSet<>();
    /** They differ between twins. But one input must not get two of their values. */
    private final Set<String> decisions = new TreeSet<>();

    /** @param effects those of each undisturbed input that has all of its effects */
    Contents(Place place, Map<Sample, List<Effect>> effects, Ids ids, Allowances allowances) {
        this.ids = ids;
        this.holdsSecrets = SecretRule.hidesUnder(place.name());
        Map<Integer, List<Sample>> twins = effects.keySet().stream().collect(Collectors.groupingBy(Sample::position));
        for (String path : place.with(
                        effects.values().stream().flatMap(List::stream).toList())
                .paths()) {
            Map<Sample, List<String>> values = new HashMap<>();
            effects.forEach((sample, own) -> values.put(
                    sample,
                    own.stream()
                            .map(effect -> valueAt(path, effect, sample.number()))
                            .sorted()
                            .toList()));
            List<String> all = effects.values().stream()
                    .flatMap(List::stream)
                    .flatMap(effect -> effect.valuesAt(path).stream())
                    .toList();
            if (allowances.ignores(place, path)
                    || isBookkeeping(place, path)
                    || all.stream().anyMatch(Fields::isTime)
                    || isOfInstance(values)) {
                leftOut.add(path);
            } else if (twins.values().stream()
                    .allMatch(same -> same.stream().map(values::get).distinct().count() == 1)) {
                compared.add(path);
            } else {
                leftOut.add(path);
                if (all.stream().distinct().count() <= MOST_CHOICES
                        && all.stream().noneMatch(Totals::isNumber)) {
                    decisions.add(path);
                }
            }
        }
    }

    static boolean isBookkeeping(Place place, String path) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        return place.generated().contains(path) || Names.isBookkeeping(name) || Names.isOfWorker(name);
    }

    /** Returns true if the partition of the input decides the value. It may be the name of the instance or of its thread. */
    private static boolean isOfInstance(Map<Sample, List<String>> values) {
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

    private String valueAt(String path, Effect effect, long number) {
        return String.join(", ", ids.masked(effect.valuesAt(path), number));
    }

    Set<String> compared() {
        return Collections.unmodifiableSet(compared);
    }

    Set<String> leftOut() {
        return Collections.unmodifiableSet(leftOut);
    }

    void leaveOut(String path) {
        compared.remove(path);
        decisions.remove(path);
        leftOut.add(path);
    }

    /** Returns the first field in which the effects of two twins differ. */
    Optional<String> difference(Effect one, long number, Effect usual, long ofUsual) {
        return compared.stream()
                .filter(path -> !valueAt(path, one, number).equals(valueAt(path, usual, ofUsual)))
                .findFirst();
    }

    /** Returns the first decision in which two effects of one input differ. */
    Optional<String> otherDecision(Effect one, Effect first) {
        return decisions.stream()
                .filter(path -> !one.valuesAt(path).equals(first.valuesAt(path)))
                .findFirst();
    }

    /** Returns for example {@code value.state is [already used] instead of [used]}. */
    String describe(String path, Effect one, long number, Effect usual, long ofUsual) {
        return SecretRule.hidesField(path)
                        || one.isSecret()
                        || usual.isSecret()
                        || (holdsSecrets && UNNAMED.contains(path))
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
