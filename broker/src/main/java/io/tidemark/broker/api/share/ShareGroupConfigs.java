package io.tidemark.broker.api.share;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.GroupConfigs;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.MetadataListener;
import io.tidemark.broker.share.partition.DeliverySettings;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of share groups, kept until a config changes because every fetch needs them. Some come from the broker's
 * configs if the group does not set them. If the value of a group is outside the limits of the broker, the nearest limit
 * applies.
 */
final class ShareGroupConfigs implements MetadataListener {
    private static final int FIRST_LEVEL_WITH_DEAD_LETTER_QUEUES = 2;

    private final ConfigValues broker;
    private final Map<String, ShareGroupSettings> byGroup = new HashMap<>();
    private MetadataImage image;

    ShareGroupConfigs(ConfigValues broker, MetadataImage image) {
        this.broker = broker;
        this.image = image;
    }

    ShareGroupSettings of(String groupId) {
        return byGroup.computeIfAbsent(groupId, this::read);
    }

    private ShareGroupSettings read(String groupId) {
        ConfigValues own =
                GroupConfigs.DEFINITION.parse(image.configsOf(new ConfigResource(ConfigResource.GROUP, groupId)));
        DeliverySettings deliveries = new DeliverySettings(
                value(
                        own,
                        "share.delivery.count.limit",
                        broker.intValue("group.share.delivery.count.limit"),
                        broker.intValue("group.share.min.delivery.count.limit"),
                        broker.intValue("group.share.max.delivery.count.limit")),
                value(
                        own,
                        "share.partition.max.record.locks",
                        broker.intValue("group.share.partition.max.record.locks"),
                        broker.intValue("group.share.min.partition.max.record.locks"),
                        broker.intValue("group.share.max.partition.max.record.locks")),
                value(
                        own,
                        "share.record.lock.duration.ms",
                        broker.intValue("group.share.record.lock.duration.ms"),
                        broker.intValue("group.share.min.record.lock.duration.ms"),
                        broker.intValue("group.share.max.record.lock.duration.ms")),
                image.featureLevel(ShareRequests.FEATURE) >= FIRST_LEVEL_WITH_DEAD_LETTER_QUEUES
                        && !own.stringValue("errors.deadletterqueue.topic.name").isEmpty());
        return new ShareGroupSettings(
                deliveries,
                own.isGiven("share.auto.offset.reset")
                        ? own.stringValue("share.auto.offset.reset")
                        : broker.stringValue("tidemark.share.auto.offset.reset"),
                own.stringValue("share.isolation.level").equals("read_committed"),
                own.booleanValue("share.renew.acknowledge.enable"));
    }

    private static int value(ConfigValues own, String name, int ofBroker, int min, int max) {
        return own.isGiven(name) ? Math.min(Math.max(own.intValue(name), min), max) : ofBroker;
    }

    @Override
    public void onMetadataUpdate(MetadataDelta delta, MetadataImage newImage) {
        boolean hasNewLevel = image.featureLevel(ShareRequests.FEATURE) != newImage.featureLevel(ShareRequests.FEATURE);
        image = newImage;
        if (hasNewLevel || !delta.changedConfigs().isEmpty()) {
            byGroup.clear();
        }
    }
}
