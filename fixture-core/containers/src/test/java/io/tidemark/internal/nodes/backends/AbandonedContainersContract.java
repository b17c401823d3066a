package io.tidemark.internal.nodes.backends;

import com.github.dockerjava.api.DockerClient;
import io.tidemark.containers.TidemarkContainerCluster;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Network;

/** No container, volume or network is left either, also without Ryuk. */
abstract class AbandonedContainersContract extends AbandonedNodesContract {
    private static final String SESSION = "session";

    AbandonedContainersContract(BackendType type) {
        super(type, AbandonedTest.class);
    }

    @Override
    protected List<String> leftOutside(Path folder) {
        String alias = aliasIn(folder);
        List<String> session = List.of(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL + "=" + sessionIn(folder));
        DockerClient engine = DockerClientFactory.instance().client();
        List<String> left = new ArrayList<>();
        engine.listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(session)
                .exec()
                .forEach(container -> left.add("container " + container.getId()));
        engine.listVolumesCmd()
                .withFilter("label", session)
                .exec()
                .getVolumes()
                .forEach(volume -> left.add("volume " + volume.getName()));
        engine.listNetworksCmd().withNameFilter(alias).exec().forEach(network -> left.add("network " + alias));
        return left;
    }

    /** Returns the id of Testcontainers' session in the killed JVM. */
    private static String sessionIn(Path folder) {
        try (Stream<Path> files = Files.find(folder, 2, (file, attributes) -> file.endsWith(SESSION))) {
            return Files.readString(files.findFirst().orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a name that no other test uses, for the network and the nodes. */
    private static String aliasIn(Path folder) {
        return "abandoned-" + Integer.toHexString(folder.hashCode());
    }

    /** Starts a cluster in a network of its own, pauses a broker, and never closes the cluster. */
    static final class AbandonedTest {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            Path folder = Path.of(arguments[1]);
            String alias = aliasIn(folder);
            Network network = Network.builder()
                    .createNetworkCmdModifier(create -> create.withName(alias))
                    .build();
            TidemarkContainerCluster kafka = new TidemarkContainerCluster()
                    .withBrokers(2)
                    .withNetwork(network, alias)
                    .withSettings(settings -> settings.combined(true).directory(folder));
            if (BackendType.of(arguments[0]) == BackendType.APACHE_KAFKA_CONTAINERS) {
                kafka.withApacheKafka(System.getProperty("tidemark.kafka.image"));
            }
            kafka.start();
            Files.writeString(kafka.cluster().directory().resolve(SESSION), DockerClientFactory.SESSION_ID);
            kafka.cluster().broker(2).pause();
            waitForever(kafka.cluster());
        }
    }
}
