package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.event.NodeEvent.ClientRefused;
import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import org.junit.jupiter.api.Test;

class LogLineTest {
    @Test
    void findsWhoWasRefusedWhat() {
        assertThat(LogLine.event("INFO logger - Principal = User:audit is Denied operation = DESCRIBE from host ="
                        + " 127.0.0.1 on resource = Topic:LITERAL:orders for request = Metadata with resourceRefCount = 1"
                        + " based on rule DefaultDeny"))
                .isEqualTo(new ClientRefused(
                        "logger", "User:audit at 127.0.0.1 may not DESCRIBE topic orders: DefaultDeny"));
    }

    @Test
    void findsFailedLogins() {
        assertThat(LogLine.event(
                        "INFO Selector - [SocketServer listenerType=BROKER, nodeId=1] Failed authentication with"
                                + " /127.0.0.1 (channelId=127.0.0.1:4000-127.0.0.1:5000-1-2) (Invalid credentials)"))
                .isEqualTo(new ClientRefused("Selector", "A client at 127.0.0.1 may not log in: Invalid credentials"));
    }

    @Test
    void findsWarningsButNoOtherLines() {
        assertThat(LogLine.event("WARN UnifiedLog - slow")).isEqualTo(new LineLogged("WARN", "UnifiedLog", "slow"));
        assertThat(LogLine.event("INFO Selector - opened")).isNull();
        assertThat(LogLine.event("\tat java.lang.Thread.run")).isNull();
    }
}
