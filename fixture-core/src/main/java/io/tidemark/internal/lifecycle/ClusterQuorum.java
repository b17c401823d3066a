package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AddRaftVoterRequest;
import io.tidemark.broker.protocol.message.AddRaftVoterResponse;
import io.tidemark.broker.protocol.message.RemoveRaftVoterRequest;
import io.tidemark.broker.protocol.message.RemoveRaftVoterResponse;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest;
import io.tidemark.broker.protocol.message.UpdateFeaturesRequest.FeatureUpdateKey;
import io.tidemark.broker.protocol.message.UpdateFeaturesResponse;
import io.tidemark.broker.types.Uuid;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.layout.ListenerNames;
import io.tidemark.internal.nodes.node.ClusterListeners;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.internal.support.waiting.Wait;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds and removes voters of the metadata quorum, as {@code kafka-metadata-quorum} does (KIP-853). */
final class ClusterQuorum {
    private static final byte UPGRADE = 1;
    private static final Duration BACKOFF = Duration.ofMillis(5);

    /**
     * Errors after which a request is repeated: an earlier change is not committed yet, an observer has not caught up,
     * or a controller is being elected.
     */
    private static final Set<ErrorCode> NOT_YET = EnumSet.of(
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.INVALID_UPDATE_VERSION);

    private final ClusterNodes nodes;
    private final String clusterId;

    ClusterQuorum(ClusterNodes nodes, String clusterId) {
        this.nodes = nodes;
        this.clusterId = clusterId;
    }

    private record Answer(short error, @Nullable String message) {}

    @FunctionalInterface
    private interface Question {
        Answer ask();
    }

    /** Raises {@code kraft.version} to 1, which puts the voters into the metadata log. It cannot be undone. */
    void makeChangeable() {
        UpdateFeaturesRequest request = new UpdateFeaturesRequest().setTimeoutMs(timeoutMs());
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .setFeature("kraft.version")
                        .setMaxVersionLevel((short) 1)
                        .setUpgradeType(UPGRADE));
        String task = "raise kraft.version to 1, so that controllers can come and go";
        untilDone(task, ErrorCode.NONE, () -> {
            UpdateFeaturesResponse response = nodes.callController(request, UpdateFeaturesResponse.class, task);
            return new Answer(response.errorCode(), response.errorMessage());
        });
    }

    /**
     * Makes a running controller a voter as soon as it has caught up with the metadata.
     *
     * @param port the port at which the other controllers reach it
     */
    void add(Node controller, int port) {
        AddRaftVoterRequest request = new AddRaftVoterRequest()
                .setClusterId(clusterId)
                .setTimeoutMs(timeoutMs())
                .setVoterId(controller.id())
                .setVoterDirectoryId(directoryOf(controller))
                .setAckWhenCommitted(true);
        request.listeners()
                .add(new AddRaftVoterRequest.Listener()
                        .setName(ListenerNames.CONTROLLER)
                        .setHost(ClusterListeners.HOST)
                        .setPort(port));
        String task = "give controller " + controller.id() + " a vote";
        untilDone(task, ErrorCode.DUPLICATE_VOTER, () -> {
            AddRaftVoterResponse response = nodes.callController(request, AddRaftVoterResponse.class, task);
            return new Answer(response.errorCode(), response.errorMessage());
        });
    }

    /** Removes a controller from the voters, whether it runs or not. On return another controller is active. */
    void remove(Node controller) {
        RemoveRaftVoterRequest request = new RemoveRaftVoterRequest()
                .setClusterId(clusterId)
                .setVoterId(controller.id())
                .setVoterDirectoryId(directoryOf(controller));
        String task = "take the vote of controller " + controller.id();
        untilDone(task, ErrorCode.VOTER_NOT_FOUND, () -> {
            RemoveRaftVoterResponse response = nodes.callController(request, RemoveRaftVoterResponse.class, task);
            return new Answer(response.errorCode(), response.errorMessage());
        });
        Readiness.awaitNothing(
                nodes,
                () -> {
                    int active = nodes.viewOfMetadata().activeController().orElse(-1);
                    return active >= 0 && active != controller.id() ? List.of() : List.of("another active controller");
                },
                "No other controller took over from controller " + controller.id(),
                timeoutMs());
    }

    private static Uuid directoryOf(Node node) {
        Path folder = node.file("meta.properties").resolveSibling("");
        return Uuid.fromString(ClusterFolder.meta(folder).getProperty("directory.id"));
    }

    /**
     * @param done the error that a request gets if an earlier attempt succeeded. It is no conflict: the caller has checked the
     *     voters, and changes them one at a time
     */
    private void untilDone(String task, ErrorCode done, Question question) {
        Answer answer = Wait.upTo(timeoutMs(), "the controllers to " + task)
                .every(BACKOFF)
                .failingOn(nodes::requireNoHalt)
                .until(question::ask, last -> !NOT_YET.contains(ErrorCode.forCode(last.error())));
        ErrorCode error = ErrorCode.forCode(answer.error());
        if (error != ErrorCode.NONE && error != done) {
            throw new ClusterException(
                    "Could not " + task + ": " + error + (answer.message() == null ? "" : ": " + answer.message()));
        }
    }

    private int timeoutMs() {
        return (int) Math.min(nodes.timeoutMs(), Integer.MAX_VALUE);
    }
}
