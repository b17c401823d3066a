package io.tidemark.settings;

import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.layout.DeclaredLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The numbers of nodes in a cluster; 0 leaves a number to the configs.
 *
 * @param combined true if the first brokers are the controllers
 */
record NodeCounts(int brokers, int controllers, boolean combined) {
    /**
     * Fills in the open numbers, so that the cluster survives what the one of the configs survives.
     *
     * @param source the saved data, whose nodes limit these numbers; null for none
     */
    NodeCounts completedBy(GivenConfigs given, String protocol, @Nullable Path source) {
        int voters = Math.min(given.voters(), ClusterSpec.MOST_CONTROLLERS);
        int wanted = Math.min(Math.max(voters, given.image().leastBrokers()), ClusterSpec.MOST_BROKERS);
        if (wanted > 1 && source != null && Files.isDirectory(source)) {
            ClusterFolder saved = new ClusterFolder(source);
            int separate = saved.idsOf(ClusterFolder.CONTROLLER).size();
            wanted = Math.max(
                    1, Math.min(wanted, saved.idsOf(ClusterFolder.BROKER).size()));
            voters = Math.min(voters, separate > 0 ? separate : wanted);
        }
        int allBrokers = brokers > 0 ? brokers : wanted > 1 && fits(wanted, given, protocol) ? wanted : 1;
        if (controllers > 0) {
            return new NodeCounts(allBrokers, controllers, combined || given.isCombined());
        }
        return combined
                ? new NodeCounts(allBrokers, Math.min(voters, allBrokers), true)
                : new NodeCounts(allBrokers, voters, given.isCombined() && voters <= allBrokers);
    }

    /** The ports of two listeners may be too close for more brokers. */
    private static boolean fits(int brokers, GivenConfigs given, String protocol) {
        return DeclaredLayout.isValid(given.image().onHost(given.values(), brokers, protocol), brokers, protocol);
    }
}
