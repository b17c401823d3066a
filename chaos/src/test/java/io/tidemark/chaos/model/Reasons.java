package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.Topics.Entry;
import io.tidemark.internal.observe.quiet.NotProcessed;
import io.tidemark.internal.observe.quiet.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells whether the reasons of a refusal are true, and concern something that the manual lets count. */
record Reasons(Question question) {
    /** Returns nothing if the failure is no refusal. */
    static Optional<List<Obstacle>> of(Throwable failure) {
        return Stream.of(failure.getSuppressed())
                .filter(NotProcessed.class::isInstance)
                .map(refusal -> ((NotProcessed) refusal).obstacles())
                .findFirst();
    }

    boolean areTrue(List<Obstacle> obstacles) {
        // Where nothing can be read, the message has the error in place of obstacles.
        return obstacles.isEmpty()
                ? !applications().ledByLostBroker.isEmpty()
                : obstacles.stream().allMatch(this::isTrue);
    }

    boolean isTrue(Obstacle obstacle) {
        String subject = obstacle.subject();
        return switch (obstacle.kind()) {
            case NO_INPUT -> !question.hasInput() || hasLostInputOfTest();
            case NO_READER ->
                counting()
                        .filter(each -> each.reads(subject))
                        .allMatch(each -> isUnknown(each) || each.current == null);
            case NO_GROUP -> group(subject, this::isUnknown);
            case NO_COORDINATOR -> hasLostCoordinator();
            case REBALANCING -> group(subject, each -> each.wasDisturbed && (!each.isSteady || !each.former.isEmpty()));
            case UNFINISHED -> group(subject, each -> !each.hasShownThatItIsDone());
            case NOT_RECEIVED -> group(subject, each -> !each.polled.containsAll(each.uncommitted()));
            case FORMER_MEMBER ->
                counting().flatMap(each -> each.former.stream()).anyMatch(each -> each.consumerId.equals(subject));
            case HOLDS_RECORDS ->
                applications().instances().stream()
                        .anyMatch(each -> each.producerId.equals(subject) && each.holdsRecords());
            case BUSY_CLIENT ->
                counting()
                        .anyMatch(each -> each.design.reading() == Reading.ASSIGN
                                && each.current != null
                                && each.current.consumerId.equals(subject)
                                && !each.hasShownThatItIsDone());
            case NO_LEADER ->
                applications().ledByLostBroker.contains(subject)
                        && (matters(topicOf(subject)) || isNeededByShareGroup(topicOf(subject)));
            case OPEN_TRANSACTION ->
                matters(topicOf(subject))
                        && applications().topics.log(topicOf(subject)).acknowledged.stream()
                                .anyMatch(written ->
                                        written.is(Outcome.OPEN) && subject.endsWith("-" + written.partition()));
            // No sequence leaves the cluster in one of these states.
            case NO_TOPIC, REFUSED_WRITE, HIDDEN_CLIENT, NOT_REPLICATED, NEW_RECORDS -> false;
        };
    }

    private Applications applications() {
        return question.applications();
    }

    private boolean group(String id, Predicate<Application> condition) {
        return counting().filter(each -> each.groupId().equals(id)).anyMatch(condition);
    }

    private Stream<Application> counting() {
        return applications().all().stream()
                .filter(each -> question.groups().isEmpty()
                        ? each.design.role().sources.stream().anyMatch(this::mayLieBetween)
                        : question.groups().contains(each.groupId()));
    }

    /** The unrelated topic is written before the input, and the others after it. */
    private boolean mayLieBetween(String topic) {
        return question.inputs().contains(topic)
                || (!topic.equals(question.output())
                        && Topics.ALL.contains(topic)
                        && (!topic.equals(Topics.UNRELATED)
                                || !question.hasInput()
                                || !applications().topics.showsFirstInput())
                        && !applications().topics.log(topic).acknowledged.isEmpty());
    }

    private boolean matters(String topic) {
        return topic.equals(question.output()) || mayLieBetween(topic);
    }

    private boolean isNeededByShareGroup(String topic) {
        return counting()
                .anyMatch(each -> each.design.reading() == Reading.SHARE
                        && (each.reads(topic) || topic.equals("__share_group_state")));
    }

    /** Returns true if no coordinator can tell what the group reads. */
    private boolean isUnknown(Application application) {
        return hasLostCoordinator() || (application.committed.isEmpty() && !application.isSurelyMember());
    }

    private boolean hasLostInputOfTest() {
        Set<Entry> old = applications().beforeTest;
        return old != null
                && applications().topics.everWritten().stream()
                        .anyMatch(entry -> entry.topic().equals(Topics.INPUT) && !old.contains(entry))
                && question.inputs().stream()
                        .allMatch(topic -> applications().topics.log(topic).acknowledged.stream()
                                .allMatch(written -> old.contains(Entry.of(topic, written))));
    }

    private boolean hasLostCoordinator() {
        return applications().ledByLostBroker.contains("__consumer_offsets-0");
    }

    private static String topicOf(String partition) {
        return partition.substring(0, partition.lastIndexOf('-'));
    }
}
