package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import io.tidemark.state.PartitionState;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A debugger that suspends all threads of a test, here SIGSTOP, changes no leader, ISR or controller of its cluster. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
class FrozenJvmIT {
    /** Longer than the sessions of brokers, the timeouts of the quorum and the lag that a follower may have. */
    private static final long FROZEN_MS = 4_000;

    private static final String STATE = "state: ";

    private final BlockingQueue<String> states = new LinkedBlockingQueue<>();

    @Test
    void leadersStayWhereTheyWere(@TempDir Path folder) throws Exception {
        JvmCommand command = new JvmCommand(
                "the debugged test",
                folder,
                JvmProcessTest.classPath(),
                JvmCommand.NODE_OPTIONS,
                Debugged.class.getName(),
                List.of());
        JvmProcess jvm = JvmProcess.start(command, line -> {
            if (line.startsWith(STATE)) {
                states.add(line);
            }
        });
        try {
            String before = nextState(jvm);

            jvm.pause();
            // This is the fault, not a wait for something.
            Thread.sleep(FROZEN_MS);
            jvm.resume();
            jvm.input().close();

            assertThat(nextState(jvm)).isEqualTo(before);
            assertThat(jvm.exit().get(1, TimeUnit.MINUTES)).isZero();
        } finally {
            jvm.kill();
        }
    }

    private String nextState(JvmProcess jvm) throws InterruptedException {
        return Objects.requireNonNull(states.poll(3, TimeUnit.MINUTES), () -> "No state in " + jvm.lastLines());
    }

    /** Prints the state of a cluster, and again when its input has ended. */
    static final class Debugged {
        private Debugged() {}

        @SuppressWarnings("SystemOut") // the test reads it
        public static void main(String[] arguments) throws Exception {
            try (Cluster cluster = Cluster.builder()
                    .backend(BackendType.IN_JVM)
                    .brokers(3)
                    .controllers(3)
                    .config("replica.lag.time.max.ms", "3000")
                    .topic("orders", topic -> topic.partitions(3))
                    .start()) {
                System.out.println(stateAfterWrites(cluster));
                System.in.transferTo(OutputStream.nullOutputStream());
                System.out.println(stateAfterWrites(cluster));
            }
        }

        /** The writes need every node, so each has run its overdue timers before the state is read. */
        private static String stateAfterWrites(Cluster cluster) throws Exception {
            cluster.createTopic(topic -> topic.partitions(1));
            Producer<String, String> producer = cluster.clients().producer(String.class, String.class);
            StringBuilder state = new StringBuilder(STATE);
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>("orders", partition, "order", "placed"))
                        .get();
                PartitionState orders = cluster.partition("orders", partition).snapshot();
                state.append("leader %s, ISR %s, partition epoch %d; "
                        .formatted(orders.leader(), orders.isr(), orders.partitionEpoch()));
            }
            return state + "controller " + cluster.controller().id();
        }
    }
}
