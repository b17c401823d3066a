package io.tidemark.internal.nodes.ports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PendingConnectsTest {
    @Test
    void findsTheWaitingConnectsToOnePortInTheFormatsOfBsdAndLinux() {
        String netstat = """
                Proto Recv-Q Send-Q  Local Address          Foreign Address        (state)
                tcp4       0      0  127.0.0.1.52001        127.0.0.1.20500        SYN_SENT
                tcp4       0      0  127.0.0.1.52002        127.0.0.1.20500        ESTABLISHED
                tcp4       0      0  127.0.0.1.52003        127.0.0.1.20501        SYN_SENT
                tcp6       0      1 127.0.0.1:52004         127.0.0.1:20500         SYN_SENT
                tcp4       0      0  127.0.0.1.20500        *.*                    LISTEN
                """;

        assertThat(PendingConnects.inNetstat(netstat, 20_500)).containsExactlyInAnyOrder(52_001, 52_004);
    }
}
