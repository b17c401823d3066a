package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopierTest extends PlainVerdict {
    @Test
    void verdict(Cluster cluster, @TempDir Path state) throws Exception {
        judge(copying(
                cluster,
                instance -> Pipeline.of(() ->
                        new Copier(instance.bootstrapServers(), state.resolve("instance-" + instance.number())))));
    }
}
