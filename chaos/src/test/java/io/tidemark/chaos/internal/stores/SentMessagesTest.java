package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SentMessagesTest {
    @Test
    void commandsThatPublishAreCountedAndScriptsAreKnown() {
        SentMessages messages = new SentMessages();
        messages.onCommand("SET", List.of("publish", "1"));
        assertThat(messages.counts()).isEmpty();

        messages.onCommand("EVAL", List.of("redis.call('publish', 'paid', 1)", "0"));
        assertThat(messages.counts()).isEqualTo(Map.of("PUBLISH", 0L));

        messages.onCommand("PUBLISH", List.of("paid", "1"));
        messages.onCommand("SPUBLISH", List.of("paid", "1"));
        assertThat(messages.counts()).isEqualTo(Map.of("PUBLISH", 2L));
    }
}
