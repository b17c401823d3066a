package io.tidemark.chaos.internal.engine.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ThreadStartsTest {
    @Test
    void theCarrierOfAVirtualThreadIsNoKnownParent() throws Exception {
        Thread byPlatform = new Thread(() -> {});
        Thread byVirtual = new Thread(() -> {});
        Map<Long, Boolean> known = new HashMap<>();
        try (SocketWrites writes = new SocketWrites(getClass().getClassLoader())) {
            byPlatform.start();
            Thread.startVirtualThread(byVirtual::start).join();
            byPlatform.join();
            byVirtual.join();

            writes.read(_ -> false, start -> known.put(start.thread().id(), start.isParentKnown()), _ -> {});
        }

        assertThat(known).containsEntry(byPlatform.threadId(), true).containsEntry(byVirtual.threadId(), false);
    }
}
