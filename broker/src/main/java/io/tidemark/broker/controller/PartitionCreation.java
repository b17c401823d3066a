package io.tidemark.broker.controller;

import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.TopicImage;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsAssignment;
import io.tidemark.broker.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse;
import io.tidemark.broker.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.tidemark.broker.quota.MutationQuota;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides on CreatePartitions. */
final class PartitionCreation {
    private final ReplicaPlacer placer;

    PartitionCreation(ReplicaPlacer placer) {
        this.placer = placer;
    }

    CommandResult<ApiMessage, CreatePartitionsResponse> create(
            CreatePartitionsRequest request, MetadataImage image, MutationQuota quota) {
        CreatePartitionsResponse response = new CreatePartitionsResponse();
        List<ApiMessage> records = new ArrayList<>();
        Map<String, Integer> occurrences = new LinkedHashMap<>();
        request.topics().forEach(topic -> occurrences.merge(topic.name(), 1, Integer::sum));
        Set<String> repeated = new LinkedHashSet<>();
        long partitions = request.topics().stream()
                .filter(topic -> occurrences.getOrDefault(topic.name(), 0) == 1)
                .mapToLong(topic -> addedBy(topic, image))
                .sum();
        for (CreatePartitionsTopic topic : request.topics()) {
            boolean isRepeated = occurrences.getOrDefault(topic.name(), 0) > 1;
            if (isRepeated && !repeated.add(topic.name())) {
                continue;
            }
            CreatePartitionsTopicResult result = new CreatePartitionsTopicResult().setName(topic.name());
            response.results().add(result);
            try {
                if (isRepeated) {
                    throw new Rejection(
                            ErrorCode.INVALID_REQUEST, "Topic [" + topic.name() + "] is more than once in the request");
                }
                TopicCreation.requireWithinLimit(partitions);
                List<ApiMessage> created = decide(topic, image);
                Rejection.requireQuota(quota, created.size());
                if (!request.validateOnly()) {
                    records.addAll(created);
                }
            } catch (Rejection rejection) {
                result.setErrorCode(rejection.error().code()).setErrorMessage(rejection.reason());
            }
        }
        return new CommandResult<>(records, response);
    }

    private static long addedBy(CreatePartitionsTopic asked, MetadataImage image) {
        TopicImage topic = image.topics().topic(asked.name());
        return topic == null
                ? 0
                : Math.max(0, (long) asked.count() - topic.partitions().size());
    }

    private List<ApiMessage> decide(CreatePartitionsTopic asked, MetadataImage image) {
        TopicImage topic = image.topics().topic(asked.name());
        if (topic == null) {
            throw new Rejection(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Topic [" + asked.name() + "] does not exist");
        }
        int before = topic.partitions().size();
        if (asked.count() <= before) {
            throw new Rejection(
                    ErrorCode.INVALID_PARTITIONS,
                    "Topic [" + asked.name() + "] has " + before + " partitions; expected a count above that, not ["
                            + asked.count() + "], since partitions cannot be removed");
        }
        int added = asked.count() - before;
        int replicationFactor =
                topic.partitions().values().iterator().next().replicas().size();
        List<CreatePartitionsAssignment> given = asked.assignments();
        List<List<Integer>> assignments = new ArrayList<>();
        if (given == null) {
            assignments = placer.place(image.cluster(), added, replicationFactor);
        } else {
            if (given.size() != added) {
                throw new Rejection(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        given.size() + " assignments are given for " + added + " new partitions of topic ["
                                + asked.name() + "]");
            }
            for (CreatePartitionsAssignment assignment : given) {
                int partition = before + assignments.size();
                Assignments.requireValid(partition, assignment.brokerIds(), replicationFactor, image.cluster());
                assignments.add(assignment.brokerIds());
            }
        }
        List<ApiMessage> records = new ArrayList<>();
        for (int i = 0; i < added; i++) {
            records.add(
                    TopicCreation.partitionRecord(topic.id(), before + i, assignments.get(i), image, given != null));
        }
        return records;
    }
}
