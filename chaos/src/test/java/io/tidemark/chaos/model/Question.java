package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.model.Topics.INPUT;
import static io.tidemark.chaos.model.Topics.INTERMEDIATE;
import static io.tidemark.chaos.model.Transcript.arguments;

import io.tidemark.assertions.TopicAssert;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.Design.Role;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.chaos.model.Topics.Entry;
import java.time.Duration;
import java.util.List;

/**
 * One way to call {@code whenProcessed}, and the true answer to it.
 *
 * @param groups the groups that the test names; empty for none
 */
record Question(
        Applications applications, String output, Selection selection, List<String> inputs, List<String> groups) {
    static Question draw(Trial trial) {
        Applications applications = trial.applications;
        boolean hasStages = applications.byRole.containsKey(Role.FIRST_STAGE);
        String output = hasStages && trial.below(4) == 0 ? INTERMEDIATE : Topics.OUTPUT;
        List<String> inputs = hasStages && !output.equals(INTERMEDIATE) && trial.below(3) == 0
                ? List.of(INPUT, INTERMEDIATE)
                : List.of(INPUT);
        Question question = new Question(applications, output, Selection.draw(trial, output), inputs, List.of());
        List<String> groups =
                question.between().stream().map(Application::groupId).toList();
        return trial.below(4) > 0 ? question : new Question(applications, output, question.selection, inputs, groups);
    }

    /** The applications stand still, so a wait would show nothing more than one look. */
    TopicAssert start() {
        TopicAssert topic = selection
                .apply(assertThat(applications.topics.cluster.topic(output)))
                .eventually(Duration.ZERO)
                .whenProcessed(inputs.get(0), rest(inputs));
        return groups.isEmpty() ? topic : topic.byGroups(groups.get(0), rest(groups));
    }

    private static String[] rest(List<String> names) {
        return names.stream().skip(1).toArray(String[]::new);
    }

    String java() {
        return "assertThat(cluster.topic('" + output + "'))" + selection.java()
                + ".eventually(Duration.ZERO).whenProcessed(" + arguments(inputs) + ")"
                + (groups.isEmpty() ? "" : ".byGroups(" + arguments(groups) + ")");
    }

    /** Returns the applications that lie between the input and the output. */
    List<Application> between() {
        return applications.all().stream()
                .filter(each -> leadsToOutput(each.design.role().sink))
                .toList();
    }

    private boolean leadsToOutput(String topic) {
        return topic.equals(output)
                || applications.byRole.keySet().stream()
                        .anyMatch(role -> role.sources.contains(topic) && leadsToOutput(role.sink));
    }

    /** Returns true if there is input, somebody reads it, and it can cause no more output. */
    boolean isProcessed() {
        return hasInput()
                && inputs.stream().noneMatch(this::lacksReader)
                && between().stream().allMatch(Application::isDone);
    }

    /** Returns true if all the work that is left is listed in the manual as what {@code whenProcessed} cannot see. */
    boolean isOutOfSight() {
        return !isProcessed()
                && hasInput()
                && inputs.stream().noneMatch(this::lacksReader)
                && between().stream()
                        .allMatch(each -> each.isDone() || each.worksOnlyWithoutLocks() || isFurtherGroup(each));
    }

    /** Returns true for a group that assigns its partitions, has no offsets, and is neither named nor the only reader of an input. */
    private boolean isFurtherGroup(Application application) {
        String source = application.design.role().sources.get(0);
        return application.design.reading() == Reading.ASSIGN
                && application.committed.isEmpty()
                && groups.isEmpty()
                && (!inputs.contains(source)
                        || applications.all().stream().anyMatch(other -> other != application && other.reads(source)));
    }

    boolean hasInput() {
        return inputs.stream()
                .anyMatch(topic -> records(topic).stream()
                        .anyMatch(written -> !selection.isSinceTestBegan()
                                || !applications.beforeTest.contains(Entry.of(topic, written))));
    }

    boolean lacksReader(String topic) {
        return !records(topic).isEmpty() && applications.all().stream().noneMatch(each -> each.reads(topic));
    }

    private List<Written> records(String topic) {
        return applications.topics.log(topic).acknowledged;
    }
}
