package io.tidemark.gallery.reported;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.OpenQuestion;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiFunction;

/** The verdict of a user who does not know the bug: two instances and the default faults. */
@KafkaCluster(
        brokers = 3,
        topics = {
            @Topic(name = Clients.INPUT, partitions = 2),
            @Topic(name = Clients.OUTPUT, config = "min.insync.replicas=2")
        })
abstract class PlainVerdict {
    /** Shorter than the default, so that a stuck application is reported sooner. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    /** Returns the test of an application that copies the input topic to the output topic. */
    static ExactlyOnce copying(Cluster cluster, Pipeline.Factory application) {
        return ExactlyOnce.on(cluster)
                .from(Clients.INPUT)
                .to(Clients.OUTPUT)
                .group(Clients.GROUP)
                .patience(PATIENCE)
                .pipeline(2, application);
    }

    /** Returns the test of a consumer that is started with the servers and its work, and promises at least once. */
    static ExactlyOnce forwarding(Cluster cluster, BiFunction<String, Forwarder, AutoCloseable> consumer) {
        return copying(
                        cluster,
                        instance -> Pipeline.of(() -> {
                            var work = new Forwarder(instance.bootstrapServers());
                            AutoCloseable running = consumer.apply(instance.bootstrapServers(), work);
                            return () -> {
                                try (work) {
                                    running.close();
                                }
                            };
                        }))
                .atLeastOnce();
    }

    /** Fails unless the verdict holds. The script reads the result from the folder that it names in {@code reported.results}. */
    static void judge(ExactlyOnce test) throws Exception {
        ExactlyOnceVerdict verdict = test.stopAtFirstFinding().verdict();
        String results = System.getProperty("reported.results");
        if (results != null) {
            Files.writeString(Path.of(results, "report.txt"), verdict.report());
            String question = verdict.questions().stream()
                    .map(OpenQuestion::difference)
                    .findFirst()
                    .orElse("");
            Files.writeString(
                    Path.of(results, "result.txt"),
                    "%s %d %d %s%n"
                            .formatted(
                                    verdict.conclusion(),
                                    verdict.findings().size(),
                                    verdict.questions().size(),
                                    question));
        }
        verdict.assertHolds();
    }
}
