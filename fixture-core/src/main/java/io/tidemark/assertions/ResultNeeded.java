package io.tidemark.assertions;

import java.time.Duration;
import org.assertj.core.util.CheckReturnValue;

/**
 * Marks the methods that do nothing unless an assertion follows. IntelliJ IDEA finds the annotation on an overridden method, and
 * flags the line. Error Prone finds it only on the called method, where it would fail builds that have compiled so far.
 */
@SuppressWarnings("deprecation") // IntelliJ IDEA knows CheckReturnValue by this name.
final class ResultNeeded {
    private ResultNeeded() {}

    interface OfState {
        @CheckReturnValue
        WaitingAssert<?, ?> throughout(Duration time);
    }

    interface OfTopic {
        @CheckReturnValue
        TopicAssert whenProcessed(String inputTopic, String... moreTopics);

        @CheckReturnValue
        TopicAssert byGroups(String groupId, String... moreGroupIds);
    }
}
