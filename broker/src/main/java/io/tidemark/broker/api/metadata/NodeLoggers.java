package io.tidemark.broker.api.metadata;

import io.tidemark.broker.journal.LogLevel;
import io.tidemark.broker.journal.LogLevels;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The loggers of a node, whose levels can be changed while it runs (KIP-412). There is one for each package that logs.
 * The levels apply to the node's journal; what goes to slf4j is up to its configuration.
 */
public final class NodeLoggers {
    private static final String BROKER = "io.tidemark.broker";

    /** The names of the loggers. */
    static final List<String> NAMES = List.of(
            LogLevels.ROOT,
            BROKER,
            BROKER + ".api",
            BROKER + ".api.access",
            BROKER + ".api.metadata",
            BROKER + ".api.quorum",
            BROKER + ".api.quota",
            BROKER + ".api.records",
            BROKER + ".api.security",
            BROKER + ".api.share",
            BROKER + ".api.telemetry",
            BROKER + ".api.transaction",
            BROKER + ".controller",
            BROKER + ".coordinator.runtime",
            BROKER + ".disk",
            BROKER + ".log",
            BROKER + ".log.cleaner",
            BROKER + ".log.directory",
            BROKER + ".log.producer",
            BROKER + ".network",
            BROKER + ".quorum",
            BROKER + ".record",
            BROKER + ".replication",
            BROKER + ".share.deadletter",
            BROKER + ".tiering",
            BROKER + ".transaction.markers");

    private static final byte SOURCE = 6;
    private static final byte SET = 0;
    private static final byte DELETE = 1;

    private final int nodeId;
    private final LogLevels levels;

    public NodeLoggers(int nodeId, LogLevels levels) {
        this.nodeId = nodeId;
        this.levels = levels;
    }

    /** A change that is refused. */
    private static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final ErrorCode error;

        Refusal(ErrorCode error, String message) {
            super(message, null, false, false);
            this.error = error;
        }
    }

    /** Returns what is wrong with the name of a resource, or null if it is the id of this node. */
    @Nullable
    String problem(String resourceName) {
        return resourceName.equals(Integer.toString(nodeId))
                ? null
                : "Broker is [" + resourceName + "]; expected " + nodeId + ", the id of this node";
    }

    /**
     * Returns loggers with their levels.
     *
     * @param wanted the names of the loggers; null or empty for all
     */
    List<DescribeConfigsResourceResult> describe(@Nullable List<String> wanted) {
        return NAMES.stream()
                .filter(name -> wanted == null || wanted.isEmpty() || wanted.contains(name))
                .map(name -> new DescribeConfigsResourceResult()
                        .setName(name)
                        .setValue(levels.of(name).name())
                        .setConfigSource(SOURCE))
                .toList();
    }

    /** Changes the levels of loggers: all of them, or none if a change is invalid. */
    AlterConfigsResourceResponse alter(AlterConfigsResource resource, boolean isValidatedOnly) {
        AlterConfigsResourceResponse response = new AlterConfigsResourceResponse()
                .setResourceType(ConfigResource.BROKER_LOGGER)
                .setResourceName(resource.resourceName());
        try {
            String problem = problem(resource.resourceName());
            if (problem != null) {
                throw new Refusal(ErrorCode.INVALID_REQUEST, problem);
            }
            Set<String> names = new HashSet<>();
            for (AlterableConfig config : resource.configs()) {
                if (!names.add(config.name())) {
                    throw new Refusal(
                            ErrorCode.INVALID_REQUEST,
                            "Logger " + config.name() + " is more than once in the request; name it once");
                }
            }
            resource.configs().forEach(NodeLoggers::check);
        } catch (Refusal refusal) {
            return response.setErrorCode(refusal.error.code()).setErrorMessage(refusal.getMessage());
        }
        if (!isValidatedOnly) {
            resource.configs().forEach(this::apply);
        }
        return response;
    }

    private static void check(AlterableConfig config) {
        String name = config.name();
        if (config.configOperation() != SET && config.configOperation() != DELETE) {
            throw new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "Operation [" + config.configOperation() + "] on logger " + name
                            + " is not supported; expected 0 (set) or 1 (delete)");
        }
        if (config.configOperation() == SET && config.value() == null) {
            throw new Refusal(
                    ErrorCode.INVALID_REQUEST,
                    "The level of logger " + name + " is null; expected one of " + Arrays.toString(LogLevel.values()));
        }
        if (!NAMES.contains(name)) {
            throw new Refusal(
                    ErrorCode.INVALID_CONFIG, "Logger [" + name + "] does not exist; the loggers are " + NAMES);
        }
        if (config.configOperation() == DELETE) {
            if (name.equals(LogLevels.ROOT)) {
                throw new Refusal(
                        ErrorCode.INVALID_REQUEST, "The level of the root logger cannot be deleted; set another one");
            }
        } else if (Arrays.stream(LogLevel.values())
                .noneMatch(level -> level.name().equals(config.value()))) {
            throw new Refusal(
                    ErrorCode.INVALID_CONFIG,
                    "The level of logger " + name + " is [" + config.value() + "]; expected one of "
                            + Arrays.toString(LogLevel.values()));
        }
    }

    private void apply(AlterableConfig config) {
        String level = config.value();
        if (config.configOperation() == DELETE || level == null) {
            levels.unset(config.name());
        } else {
            levels.set(config.name(), LogLevel.valueOf(level));
        }
    }
}
