package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** There is one instance, because Flink assigns the partitions itself. */
class CopyingJobTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster, @TempDir Path checkpoints) throws Exception {
        judge(ExactlyOnce.on(cluster)
                .from(Clients.INPUT)
                .to(Clients.OUTPUT)
                .group(Clients.GROUP)
                .patience(PATIENCE)
                .atLeastOnce()
                .pipeline(1, instance -> Pipeline.of(() -> new CopyingJob(instance.bootstrapServers(), checkpoints))));
    }
}
