package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.internal.nodes.backends.process.NodeProgram;
import java.nio.file.Path;
import java.util.List;

/**
 * The program of a container with a node of Apache Kafka. It runs the node as a process in the same container, so the
 * proxy before the node has the node's addresses on every engine, and needs no image or network of its own.
 *
 * <pre>{@code
 * JvmCommand command = JvmCommand.ofNode("broker 1", folder, KafkaNodeProgram.class, setupFile, port);
 * }</pre>
 */
public final class KafkaNodeProgram {
    /** The folders with Kafka's jars in the images apache/kafka and confluentinc/cp-kafka. */
    private static final List<Path> LIBRARIES = List.of(Path.of("/opt/kafka/libs"), Path.of("/usr/share/java/kafka"));

    /** Outside the range in which the system chooses the ports of the other nodes. */
    private static final int FIRST_PORT = 9092;

    private KafkaNodeProgram() {}

    /** @param arguments see {@link NodeProgram} */
    public static void main(String[] arguments) {
        NodeProgram.run(arguments, () -> new ApacheKafkaBackend(KafkaJars.ofImage(LIBRARIES), FIRST_PORT));
    }
}
