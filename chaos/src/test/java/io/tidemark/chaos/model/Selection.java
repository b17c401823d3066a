package io.tidemark.chaos.model;

import io.tidemark.assertions.TopicAssert;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.chaos.model.Topics.Entry;
import java.util.List;

/** The records of a topic that an assertion checks. */
record Selection(boolean isCommitted, boolean isByHeader, boolean isSinceTestBegan) {
    static Selection draw(Trial trial, String topic) {
        return new Selection(
                trial.below(2) == 0,
                !topic.equals(Topics.INPUT) && trial.below(5) == 0,
                trial.applications.beforeTest != null && trial.below(2) == 0);
    }

    TopicAssert apply(TopicAssert all) {
        TopicAssert selected = isCommitted ? all.readCommitted() : all.readUncommitted();
        selected = isByHeader ? selected.withHeader("key", "key0") : selected;
        return isSinceTestBegan ? selected.sinceTestBegan() : selected;
    }

    String java() {
        return (isCommitted ? ".readCommitted()" : ".readUncommitted()")
                + (isByHeader ? ".withHeader('key', 'key0')" : "")
                + (isSinceTestBegan ? ".sinceTestBegan()" : "");
    }

    List<Written> records(Applications applications, String topic) {
        return applications.topics.log(topic).visible(isCommitted).stream()
                .filter(written -> !isByHeader || written.key().equals("key0"))
                .filter(written -> !isSinceTestBegan || !applications.beforeTest.contains(Entry.of(topic, written)))
                .toList();
    }
}
