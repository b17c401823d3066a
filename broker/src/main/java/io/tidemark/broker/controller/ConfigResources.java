package io.tidemark.broker.controller;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;

/** Checks that the resource of a config change exists, or may have configs before it exists. */
final class ConfigResources {
    private ConfigResources() {}

    static void requireChangeable(ConfigResource resource, MetadataImage image) {
        switch (resource.type()) {
            case ConfigResource.TOPIC, ConfigResource.GROUP, ConfigResource.CLIENT_METRICS -> {}
            case ConfigResource.BROKER -> {
                if (!resource.name().isEmpty() && !isNumber(resource.name())) {
                    throw new Rejection(
                            ErrorCode.INVALID_REQUEST,
                            "The broker is [" + resource.name() + "]; expected a node id, or no name for all brokers");
                }
                if (!resource.name().isEmpty() && !isNode(resource.name(), image)) {
                    throw new Rejection(
                            ErrorCode.BROKER_ID_NOT_REGISTERED,
                            "No " + resource + " is registered; registered are "
                                    + image.cluster().brokers().keySet());
                }
            }
            default ->
                throw new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "Configs of a " + resource + " cannot be changed here; expected a topic (2), a broker (4), a"
                                + " client metrics subscription (16) or a group (32)");
        }
    }

    static void requireValidName(ConfigResource resource) {
        if (resource.name().isEmpty() && resource.type() != ConfigResource.BROKER) {
            throw new Rejection(
                    ErrorCode.INVALID_REQUEST,
                    "The " + resource + " has no name; to set defaults, change the configs of the brokers");
        }
        String problem = resource.type() == ConfigResource.TOPIC ? TopicNames.problem(resource.name()) : null;
        if (problem != null) {
            throw new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
        }
    }

    /** Unlike a group or a subscription, a topic has to exist before it gets configs. */
    static void requireTopic(ConfigResource topic, MetadataImage image) {
        if (image.topics().topic(topic.name()) == null) {
            throw new Rejection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The " + topic + " does not exist");
        }
    }

    static boolean isNumber(String name) {
        try {
            Integer.parseInt(name);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private static boolean isNode(String name, MetadataImage image) {
        int id = Integer.parseInt(name);
        return image.cluster().broker(id) != null
                || image.cluster().controllers().containsKey(id);
    }
}
