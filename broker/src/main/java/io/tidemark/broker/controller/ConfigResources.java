package io.tidemark.broker.controller;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.protocol.ErrorCode;

/** Checks that the resource of a config change exists, or may have configs before it exists. */
final class ConfigResources {
    private ConfigResources() {}

    static void requireKnown(ConfigResource resource, MetadataImage image) {
        switch (resource.type()) {
            case ConfigResource.TOPIC -> {
                if (resource.name().isEmpty()) {
                    throw new Rejection(
                            ErrorCode.INVALID_REQUEST,
                            "The topic has no name; to set defaults for all topics, change the configs of the brokers");
                }
                String problem = TopicNames.problem(resource.name());
                if (problem != null) {
                    throw new Rejection(ErrorCode.INVALID_TOPIC_EXCEPTION, problem);
                }
                if (image.topics().topic(resource.name()) == null) {
                    throw new Rejection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The " + resource + " does not exist");
                }
            }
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
            case ConfigResource.GROUP -> {
                // The group does not have to exist yet.
                if (resource.name().isEmpty()) {
                    throw new Rejection(
                            ErrorCode.INVALID_REQUEST, "The group has no name; there are no defaults for all groups");
                }
            }
            case ConfigResource.CLIENT_METRICS -> {
                if (resource.name().isEmpty()) {
                    throw new Rejection(
                            ErrorCode.INVALID_REQUEST,
                            "The client metrics subscription has no name; there are no defaults for all subscriptions");
                }
            }
            default ->
                throw new Rejection(
                        ErrorCode.INVALID_REQUEST,
                        "Configs of a " + resource + " cannot be changed here; expected a topic (2), a broker (4), a"
                                + " client metrics subscription (16) or a group (32)");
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
