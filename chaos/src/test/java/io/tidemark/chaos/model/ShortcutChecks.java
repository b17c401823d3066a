package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.assertions.TopicAssert;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.chaos.model.Tally.Result;
import java.time.Duration;
import java.util.List;

/** Tries {@code isProcessed} and the values of one key after a question. It draws nothing, so that the seeds keep their sequences. */
record ShortcutChecks(Trial trial, Question question) {
    /** The proof for the input alone must never pass while work is left. It may be refused for work that is under way. */
    void checkProof() {
        if (question.inputs().size() > 1 || question.selection().isSinceTestBegan() || question.isOutOfSight()) {
            return;
        }
        List<String> groups = question.groups();
        String java = "assertThat(cluster.topic('" + Topics.INPUT + "')).eventually(Duration.ZERO)"
                + (groups.isEmpty() ? ".isProcessed()" : ".isProcessedBy(" + Transcript.arguments(groups) + ")");
        TopicAssert input = assertThat(trial.cluster.topic(Topics.INPUT)).eventually(Duration.ZERO);
        Throwable thrown = catchThrowable(() -> {
            if (groups.isEmpty()) {
                input.isProcessed();
            } else {
                input.isProcessedBy(groups.getFirst(), groups.stream().skip(1).toArray(String[]::new));
            }
        });
        if (thrown == null && !question.isProcessed()) {
            trial.transcript.add("assertThrows(AssertionError.class, () -> " + java + ")");
            throw new AssertionError("The assertion must fail, but passes");
        }
        Result ofTrue = thrown == null ? Result.TRUE_AND_PASSED : Result.TRUE_AND_REFUSED;
        trial.tally.add(TopicAssert.class, java, question.isProcessed() ? ofTrue : Result.FALSE_AND_REJECTED);
    }

    /** Call it when the output is known to be complete. */
    void checkKey() {
        Selection selection = question.selection();
        List<Written> all = selection.records(trial.applications, question.output());
        if (all.isEmpty() || all.getFirst().key().isEmpty()) {
            return;
        }
        String key = all.getFirst().key();
        List<Written> ofKey =
                all.stream().filter(written -> written.key().equals(key)).toList();
        boolean hasOrder = ofKey.stream().map(Written::partition).distinct().count() == 1;
        List<String> values = ofKey.stream().map(Written::value).toList();
        Claims claims = new Claims(trial);
        var topic = claims.about(
                "assertThat(cluster.topic('" + question.output() + "'))" + selection.java(),
                () -> selection.apply(assertThat(trial.cluster.topic(question.output()))));
        for (List<String> some : List.of(values, values.subList(1, values.size()))) {
            topic.passesIf(
                    hasOrder && some.size() == values.size(),
                    "withKey('" + key + "').records(String.class, String.class).hasValuesInOrder("
                            + Transcript.arguments(some) + ")",
                    it -> it.withKey(key)
                            .records(String.class, String.class)
                            .hasValuesInOrder(some.toArray(String[]::new)));
        }
        claims.checkInOrder();
    }
}
