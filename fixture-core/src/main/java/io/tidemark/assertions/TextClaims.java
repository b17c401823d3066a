package io.tidemark.assertions;

import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.explain.causes.RecordStories;
import io.tidemark.internal.nodes.account.Mismatch;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The claims of {@link TopicAssert} on the number of records, and on their keys and values as text. */
final class TextClaims {
    private final TopicAssert topic;

    private enum Kind {
        /** Certain records are there, and further ones do not matter. */
        SOME,
        /** Certain records are there, at least one, and no others. */
        EXACTLY,
        /** Certain records are not there, which holds for an empty topic. */
        NONE;

        static Kind ofExactly(int count) {
            return count == 0 ? NONE : EXACTLY;
        }
    }

    TextClaims(TopicAssert topic) {
        topic.isNotNull();
        this.topic = topic;
    }

    TopicAssert count(int count) {
        return verify(
                "count of records",
                Integer.toString(count),
                Kind.ofExactly(count),
                logs -> logs.check(() -> new Tally() {
                    @Override
                    public void add(int partition, ReplicaRecord record) {}

                    @Override
                    public boolean needsRecords() {
                        return false;
                    }

                    @Override
                    public @Nullable Miss miss(TopicRecords records) {
                        return records.count() == count
                                ? null
                                : missOf(
                                        Long.toString(records.count()),
                                        stories -> records.count() < count
                                                ? stories.ofLostWrites()
                                                : repeatedAmongShown(stories, records),
                                        () -> new Mismatch.Count(records.name(), count, records.count()));
                    }
                }));
    }

    private static List<String> repeatedAmongShown(RecordStories stories, TopicRecords records) {
        List<TopicRecords.Placed> shown = records.shown();
        return stories.ofRepeated(
                shown.stream().map(placed -> valueOf(placed.record())).toList(),
                take -> shown.forEach(placed -> take.accept(placed.record(), placed.partition())));
    }

    TopicAssert values(GivenValues given) {
        return verify(
                "values",
                Sample.sorted(given.texts()).toString(),
                Kind.ofExactly(given.texts().size()),
                logs -> logs.check(() -> new Values(given, null)));
    }

    TopicAssert valuesOfKey(String key, GivenValues given) {
        return verify(
                "values of key " + key,
                Difference.shown(given.texts()),
                Kind.ofExactly(given.texts().size()),
                logs -> logs.check(() -> new Values(given, key)));
    }

    /** Expects exactly the given values: in any order, or in their order among the records of a key. */
    private final class Values implements Tally {
        private final GivenValues given;
        private final @Nullable String key;
        private final ValueComparison values;

        Values(GivenValues given, @Nullable String key) {
            this.given = given;
            this.key = key;
            this.values = new ValueComparison(given.texts());
        }

        @Override
        public @Nullable String onlyKey() {
            return key;
        }

        @Override
        public void add(int partition, ReplicaRecord record) {
            if (concerns(record)) {
                values.add(given.textOf(record));
            }
        }

        private boolean concerns(ReplicaRecord record) {
            return key == null || key.equals(ReplicaRecords.exactKey(record));
        }

        @Override
        public @Nullable Miss miss(TopicRecords records) {
            if (key == null ? values.isEqualInAnyOrder() : values.isEqualInOrder()) {
                return null;
            }
            return missOf(
                    key == null ? values.inAnyOrder() : values.inOrder(),
                    stories -> storiesOf(
                            stories,
                            records,
                            key == null ? values.absent().stream().sorted().toList() : values.absent()),
                    () -> mismatchOf(records));
        }

        List<String> storiesOf(RecordStories stories, TopicRecords records, List<String> absent) {
            List<String> told = new ArrayList<>(stories.ofMissing(given.plain(absent)));
            told.addAll(
                    repeated(stories, records, given.plain(values.unexpected().firstDistinct()), this::concerns));
            return told;
        }

        Mismatch mismatchOf(TopicRecords records) {
            return given.mismatchOf(records.name(), values.count(), values.missing(), values.unexpected());
        }
    }

    TopicAssert valuesByKey(Map<String, List<String>> values) {
        GivenValues all =
                GivenValues.of(values.values().stream().flatMap(List::stream).toArray(String[]::new));
        Map<String, List<String>> expected = GivenValues.mapFor(values.size());
        values.forEach((key, ofKey) -> expected.put(key, all.textsOf(ofKey)));
        List<String> shown = Sample.sorted(expected.keySet()).first().stream()
                .map(key -> key + "=" + expected.get(key))
                .toList();
        return verify(
                "values by key",
                "{" + Difference.joined(shown, expected.size(), ", ") + "}",
                Kind.ofExactly(all.texts().size()),
                logs -> logs.check(() -> new ValuesByKey(all, expected)));
    }

    private final class ValuesByKey implements Tally {
        private final GivenValues all;
        private final Map<String, List<String>> expected;
        private final KeyComparison keys;

        /** The values without their keys; null until a failure is explained. */
        private @Nullable Values values;

        ValuesByKey(GivenValues all, Map<String, List<String>> expected) {
            this.all = all;
            this.expected = expected;
            this.keys = new KeyComparison(
                    expected, Fingerprints.strong(topic.handle().name()));
        }

        @Override
        public void add(int partition, ReplicaRecord record) {
            keys.add(String.valueOf(ReplicaRecords.exactKey(record)), all.textOf(record));
        }

        @Override
        public @Nullable Miss miss(TopicRecords records) {
            return keys.isEqual(all.texts().size())
                    ? null
                    : missOf(
                            keys.difference(),
                            stories -> valuesIn(records)
                                    .storiesOf(
                                            stories,
                                            records,
                                            valuesIn(records).values.absent()),
                            () -> valuesIn(records).mismatchOf(records));
        }

        private Values valuesIn(TopicRecords records) {
            if (values == null) {
                List<String> texts = expected.keySet().stream()
                        .sorted()
                        .flatMap(key -> expected.getOrDefault(key, List.of()).stream())
                        .toList();
                Values read = new Values(new GivenValues(texts, all.tombstone()), null);
                records.replay(read);
                values = read;
            }
            return values;
        }
    }

    TopicAssert containing(GivenValues given) {
        return verify(
                "values",
                "with each of " + Difference.shown(given.texts()),
                Kind.SOME,
                logs -> logs.check(() -> new Search(given, true)));
    }

    TopicAssert lacking(GivenValues given) {
        return verify(
                "values",
                "without any of " + Difference.shown(given.texts()),
                Kind.NONE,
                logs -> logs.check(() -> new Search(given, false)));
    }

    /** Expects each of the given values, or none of them. */
    private final class Search implements Tally {
        private final GivenValues given;
        private final boolean wantsThem;
        private final Set<String> unseen;

        Search(GivenValues given, boolean wantsThem) {
            this.given = given;
            this.wantsThem = wantsThem;
            this.unseen =
                    Collections.newSetFromMap(GivenValues.mapFor(given.texts().size()));
            unseen.addAll(given.texts());
        }

        @Override
        public void add(int partition, ReplicaRecord record) {
            unseen.remove(given.textOf(record));
        }

        @Override
        public boolean needsRecords() {
            return !unseen.isEmpty();
        }

        @Override
        public @Nullable Miss miss(TopicRecords records) {
            List<String> wrong = given.texts().stream()
                    .filter(text -> unseen.contains(text) == wantsThem)
                    .toList();
            if (wrong.isEmpty()) {
                return null;
            }
            List<String> missing = wantsThem ? wrong : List.of();
            Sample unexpected = wantsThem ? new Sample() : Sample.of(wrong, wrong.size());
            return missOf(
                    (wantsThem ? "without " : "with ") + Difference.shown(wrong),
                    stories -> stories.ofMissing(given.plain(missing)),
                    () -> given.mismatchOf(records.name(), records.count(), missing, unexpected));
        }
    }

    TopicAssert noDuplicates() {
        return verify("values", "each of them once", Kind.NONE, confirmed(seen -> new Tally() {
            private final Sample repeated = new Sample();

            @Override
            public void add(int partition, ReplicaRecord record) {
                if (!seen.add(record.value())) {
                    repeated.add(() -> valueOf(record));
                }
            }

            @Override
            public @Nullable Miss miss(TopicRecords records) {
                return repeated.count() == 0 ? null : missOfRepeated(records, repeated);
            }
        }));
    }

    private Miss missOfRepeated(TopicRecords records, Sample repeated) {
        return missOf(
                "more than once: " + repeated,
                stories -> repeated(stories, records, repeated.firstDistinct(), record -> true),
                () -> new Mismatch.Values(
                        records.name(), records.count(), List.of(), repeated.first(), repeated.count()));
    }

    TopicAssert eachKeyInOnePartition() {
        return verify("partitions of each key", "one for each", Kind.NONE, confirmed(SpreadKeys::new));
    }

    /** Finds the keys that occur in several partitions. The mark of a key is its partition plus one, until it is spread. */
    private final class SpreadKeys implements Tally {
        private static final int SPREAD = -1;

        private final Fingerprints keys;
        private final NavigableMap<String, SortedSet<Integer>> smallest = new TreeMap<>();
        private long count;

        SpreadKeys(Fingerprints keys) {
            this.keys = keys;
        }

        @Override
        public void add(int partition, ReplicaRecord record) {
            String key = ReplicaRecords.exactKey(record);
            if (key == null) {
                return;
            }
            int place = keys.placeOf(Fingerprints.bytesOf(key));
            int mark = keys.markAt(place);
            if (mark == 0 || mark == partition + 1) {
                keys.mark(place, partition + 1);
            } else if (mark == SPREAD) {
                Optional.ofNullable(smallest.get(key)).ifPresent(partitions -> partitions.add(partition));
            } else {
                keys.mark(place, SPREAD);
                count++;
                smallest.put(key, new TreeSet<>(List.of(mark - 1, partition)));
                if (smallest.size() > Difference.MOST_SHOWN) {
                    smallest.pollLastEntry();
                }
            }
        }

        @Override
        public @Nullable Miss miss(TopicRecords records) {
            List<String> shown = smallest.entrySet().stream()
                    .map(spread -> spread.getKey() + " in " + spread.getValue())
                    .toList();
            return count == 0 ? null : missOf(Difference.joined(shown, count, "; "), stories -> List.of(), () -> null);
        }
    }

    /** Checks a claim with quick hashes, and a miss again with strong ones. */
    private static Function<TopicLogs, Checked> confirmed(Function<Fingerprints, Tally> tallies) {
        return logs -> {
            Checked quick = logs.check(() -> tallies.apply(Fingerprints.quick(logs.name())));
            return quick.miss() == null ? quick : logs.check(() -> tallies.apply(Fingerprints.strong(logs.name())));
        };
    }

    private static List<String> repeated(
            RecordStories stories, TopicRecords records, List<String> values, Predicate<ReplicaRecord> counts) {
        return stories.ofRepeated(
                values,
                take -> records.replay((partition, record) -> {
                    if (counts.test(record)) {
                        take.accept(record, partition);
                    }
                }));
    }

    private static String valueOf(ReplicaRecord record) {
        return String.valueOf(ReplicaRecords.exactValue(record));
    }

    private Miss missOf(
            String actual, Function<RecordStories, List<String>> telling, Supplier<@Nullable Mismatch> mismatch) {
        return new Miss(new NotYet(actual), () -> topic.told(telling), mismatch, null);
    }

    private TopicAssert verify(String what, String expected, Kind kind, Function<TopicLogs, Checked> look) {
        Subject<Checked> subject = topic.subject(() -> topic.logs().map(look));
        Expectation<Checked> expectation = new Expectation<>(
                topic.qualified(what),
                expected,
                checked -> checked.miss() == null ? new Met() : checked.miss().verdict(),
                state -> {
                    Miss miss = ((Checked) state).miss();
                    return miss == null ? "" : miss.details().get();
                },
                Checked::mismatch);
        Consumer<TopicAssert> claim = chain -> {
            Patience patience = chain.patience();
            chain.check(subject, expectation, patience == null ? null : patience.resting());
        };
        if (kind == Kind.SOME) {
            topic.checkSome(claim);
        } else {
            topic.checkAll(what, expected, () -> kind == Kind.EXACTLY, look, claim);
        }
        return topic;
    }
}
