package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class EventRelayTest extends PlainVerdict {
    /** The table of each instance outlives a kill, as a database would. */
    private final List<Queue<String>> tables = List.of(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());

    @Test
    void verdict(Cluster cluster) throws Exception {
        judge(ExactlyOnce.on(cluster)
                .fromSource(number -> tables.get((int) (number % 2)).add(Long.toString(number)))
                .to(Clients.OUTPUT)
                .atLeastOnce()
                .patience(PATIENCE)
                .pipeline(
                        2,
                        instance -> Pipeline.of(() -> new EventRelay(
                                instance.bootstrapServers(), instance.number(), tables.get(instance.number())))));
    }
}
