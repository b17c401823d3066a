package io.tidemark.connect;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.connect.ConnectorAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.GroupHandle;
import io.tidemark.ServiceFault;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Injects faults into two workers, of which one runs the task of a sink connector. */
@Tag("slow")
@KafkaCluster(config = "group.min.session.timeout.ms=1000")
@KafkaConnect(
        workers = 2,
        plugins = LineSink.class,
        config = {
            "group.id=workers",
            "session.timeout.ms=4000",
            "consumer.session.timeout.ms=4000",
            "consumer.heartbeat.interval.ms=200"
        })
class WorkerFaultIT {
    private Producer<String, String> producer;
    private String topic;
    private Lines lines;
    private GroupHandle workers;
    private ConnectorHandle sink;

    @BeforeEach
    void startSink(Cluster cluster, ConnectHandle connect, Producer<String, String> producer, @TempDir Path folder) {
        this.producer = producer;
        workers = cluster.group("workers");
        topic = cluster.createTopic(settings -> settings.partitions(1));
        lines = new Lines(folder.resolve("lines"));
        sink = connect.create(topic, LineSink.class, Map.of("topics", topic, "file", lines.toString()));
        producer.send(new ProducerRecord<>(topic, "a"));
        assertThat(sink).eventually().hasOffset(topic, 0, 1).hasRunningTasks(1);
    }

    @AfterEach
    void deleteSink(Chaos chaos) {
        chaos.heal();
        sink.delete();
    }

    @Test
    void otherWorkerTakesOverFromAKilledOne(Chaos chaos) {
        takesOver(chaos.service(ConnectHandle.class)::kill);
    }

    @Test
    void otherWorkerTakesOverFromAPausedOne(Chaos chaos) {
        takesOver(chaos.service(ConnectHandle.class)::pause);
    }

    @Test
    void otherWorkerTakesOverFromOneThatIsCutFromTheBrokers(Chaos chaos) {
        takesOver(chaos.service(ConnectHandle.class)::cutFromBrokers);
    }

    private void takesOver(IntFunction<ServiceFault> inject) {
        int worker = workerOfTask();

        ServiceFault fault = inject.apply(worker);
        producer.send(new ProducerRecord<>(topic, "b"));

        await("the task moves").atMost(Polling.TIMEOUT).until(() -> workerOfTask() == 1 - worker);
        assertThat(sink).eventually().hasOffset(topic, 0, 2);
        assertThat(lines.all()).containsOnly("a", "b");
        assertThat(workers).eventually(Polling.TIMEOUT).hasMembers(1);
        fault.heal();
        assertThat(workers).eventually(Polling.TIMEOUT).hasMembers(2).hasState("Stable");
    }

    private int workerOfTask() {
        return sink.snapshot().tasks().get(0).worker();
    }
}
