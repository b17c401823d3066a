package io.tidemark.chaos.internal.engine.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.servers.SocketTable.Socket;
import org.junit.jupiter.api.Test;

class SocketTableTest {
    @Test
    void readsLsofOfMacOs() {
        String output = """
                p501
                f7
                n*:5432
                f8
                n[::1]:5432->[::1]:60123
                p77
                f3
                n127.0.0.1:6379
                """;

        assertThat(SocketTable.Lsof.parse(output))
                .containsExactly(new Socket(5432, 0, "501"), new Socket(5432, 60123, "501"), new Socket(6379, 0, "77"));
    }

    @Test
    void readsNetstatOfWindowsInAnyLanguage() {
        String output = """
                  Proto  Lokale Adresse         Remoteadresse          Status           PID
                  TCP    0.0.0.0:5432           0.0.0.0:0              ABH?REN         4312
                  TCP    [::1]:5432             [::1]:60123            HERGESTELLT     4312
                  TCP    127.0.0.1:5432         127.0.0.1:60100        WARTEND         0
                  UDP    0.0.0.0:5353           *:*                                    900
                """.replace("\n", "\r\n");

        assertThat(SocketTable.Netstat.parse(output))
                .containsExactly(new Socket(5432, 0, "4312"), new Socket(5432, 60123, "4312"));
    }
}
