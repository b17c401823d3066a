package io.tidemark.chaos.internal.numbered;

import io.tidemark.ClusterSecrets;
import io.tidemark.chaos.internal.numbered.described.FinalValues;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.numbered.described.OutputFormat;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.trials.RunState;
import io.tidemark.internal.support.html.Html;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds out that outputs are missing only because the test cannot read them. That is no finding on the application. */
record Misreading(LiveApplication live, RunState run, Description.Target target, OutputReader reader) {
    private static final int LONGEST_QUOTE = 200;
    private static final Pattern BINARY = Pattern.compile("\\x00|\\\\x00");

    /**
     * Says what mends the test. It is only a hint while output may still come, because the application may write something else
     * first, such as a pending row or a status event.
     */
    record Sign(String hint, String error, @Nullable RuntimeException cause) {
        void fail() {
            throw new IllegalStateException(error, cause);
        }
    }

    /**
     * @param all all outputs, and {@code visible} those with a number of this run
     * @param isOver true if no more output will come
     */
    Optional<Sign> find(List<Input> inputs, List<Output> all, List<Output> visible, int missing, boolean isOver) {
        RuntimeException failure = reader.failure().orElse(null);
        int unreadable = reader.unreadable();
        if (failure != null
                && (isOver ? unreadable == missing || visible.isEmpty() : unreadable >= missing && visible.isEmpty())) {
            String what = "The test's own function cannot read "
                    + (target.sink() != null ? target.name() : unreadable + " records of " + target.topics());
            return sign(
                    what + ": " + failure, what + ", so there is no verdict on the application: " + failure, failure);
        }
        // The application may still be writing the outputs of earlier input, which this run cannot recognize either.
        boolean mayBeOfOthers = live.input.wasUsed(live.test.inputs());
        List<Output> written = reader.sinceStart(all);
        if (run.hasFaults() || written.isEmpty() || failure != null || (mayBeOfOthers && !isOver)) {
            return Optional.empty();
        }
        FinalValues values = target.promise().aggregation().orElse(null);
        if (values != null) {
            return inKeys(values, inputs, written).or(() -> inValues(values.wrongValues(inputs, visible)));
        } else if (visible.isEmpty() && (isOver || written.size() >= missing / 2) && isOfApplication()) {
            return unrecognized("has written " + written.size() + " outputs to " + target.name()
                    + ", and none has the number of an input record, such as "
                    + inputs.getFirst().number() + ". One is "
                    + quote(written.getFirst().content().value()) + ". Say where the number is, with "
                    + (target.sink() != null ? "toSink(rows, row -> number)" : "outputNumber(...)")
                    + " or numbered(text -> number)");
        } else if (!visible.isEmpty() && run.backlog.isAllCommitted()) {
            return inLists(inputs, visible);
        }
        return Optional.empty();
    }

    private boolean isOfApplication() {
        return target.sink() != null
                || target.topics().stream().anyMatch(live.traffic.topics().written()::containsKey);
    }

    private Optional<Sign> inKeys(FinalValues values, List<Input> inputs, List<Output> written) {
        Set<String> keys = values.function()
                .apply(inputs.stream()
                        .filter(one -> one.fate() == InputFate.THERE)
                        .toList())
                .keySet();
        if (run.backlog.isAllCommitted()
                && isOfApplication()
                && written.size() >= keys.size()
                && !keys.isEmpty()
                && reader.poll().stream()
                        .noneMatch(output -> keys.contains(output.content().key()))) {
            return unrecognized("has written none of the keys of finalValues(), such as "
                    + quote(keys.iterator().next()) + ", to " + target.name() + ". One of its keys is "
                    + quote(written.getFirst().content().key()) + ". Return the keys as the application writes them");
        }
        return Optional.empty();
    }

    private Optional<Sign> inValues(List<FinalValues.WrongValue> wrong) {
        if (target.sink() == null
                && target.format().reader() == null
                && !wrong.isEmpty()
                && wrong.stream()
                        .allMatch(one -> BINARY.matcher(one.actual()).find()
                                && !BINARY.matcher(one.expected()).find())) {
            return unrecognized("writes values that are no text to " + target.name()
                    + ". Pass their deserializer: finalValues(expected, keys, values)");
        }
        return Optional.empty();
    }

    private Optional<Sign> inLists(List<Input> inputs, List<Output> visible) {
        List<Long> missing = target.promise().missing(inputs, visible).stream()
                .map(Promise.Expected::number)
                .toList();
        Set<Long> seen = Promise.byNumber(visible).keySet();
        List<String> lists = visible.stream()
                .map(output -> output.content().value())
                .filter(text -> OutputFormat.allNumbers(text).stream().anyMatch(missing::contains))
                .toList();
        List<Long> listed = lists.stream()
                .flatMap(text -> OutputFormat.allNumbers(text).stream())
                .toList();
        // The last records may wait for a list that is not full yet.
        if (missing.stream().takeWhile(listed::contains).count() > Math.max(2, missing.size() / 2)
                && missing.stream().noneMatch(seen::contains)) {
            return unrecognized("writes one output for several input records, such as " + quote(lists.getFirst())
                    + ". Return all their numbers, with expect(ExpectedOutput."
                    + (target.sink() != null ? "inSink" : "inTopic") + "(...).numbers(...))");
        }
        return Optional.empty();
    }

    private static String quote(String text) {
        return "[" + Html.shortened(text, LONGEST_QUOTE) + "]";
    }

    private Optional<Sign> unrecognized(String what) {
        String seen = " Before any fault, the application " + what;
        return sign(
                "The test may not recognize the output." + seen,
                "The test cannot recognize the output, so there is no verdict." + seen,
                null);
    }

    private Optional<Sign> sign(String hint, String error, @Nullable RuntimeException cause) {
        var secrets = ClusterSecrets.of(live.test.cluster());
        return Optional.of(new Sign(secrets.hide(hint), secrets.hide(error), cause));
    }
}
