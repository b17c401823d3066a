package io.tidemark.broker.faults.request;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.EntityVisitor;
import io.tidemark.broker.protocol.message.FindCoordinatorRequest;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The topics, groups and transactional ids that a request names.
 *
 * @param parts the topics, each with its partitions
 * @param groups the ids of consumer groups
 * @param transactionalIds the transactional ids
 */
record RequestFacts(List<TopicPart> parts, Set<String> groups, Set<String> transactionalIds) {
    /** The key type of groups in FindCoordinator requests; transactional ids have 1. */
    private static final byte GROUP_KEY = 0;

    /**
     * A topic in a request, identified by name or by id.
     *
     * @param name the name; empty if the request has the id
     * @param topicId the id; zero if the request has the name
     * @param partitions the partitions; empty if the request concerns the whole topic
     */
    record TopicPart(String name, Uuid topicId, Set<Integer> partitions) {}

    static RequestFacts of(ApiMessage request, short version) {
        RequestFacts facts = new RequestFacts(new ArrayList<>(), new TreeSet<>(), new TreeSet<>());
        request.visitEntities(facts.collector(), version);
        if (request instanceof FindCoordinatorRequest lookup) {
            facts.addKeys(lookup);
        }
        return facts;
    }

    private EntityVisitor collector() {
        return new EntityVisitor() {
            @Override
            public void topic(String name, Uuid topicId) {
                parts.add(new TopicPart(name, topicId, new TreeSet<>()));
            }

            @Override
            public void partition(int partition) {
                parts.getLast().partitions().add(partition);
            }

            @Override
            public void groupId(String groupId) {
                groups.add(groupId);
            }

            @Override
            public void transactionalId(String transactionalId) {
                transactionalIds.add(transactionalId);
            }
        };
    }

    /** Adds the keys of a FindCoordinator request, whose type says whether they are groups or transactional ids. */
    private void addKeys(FindCoordinatorRequest request) {
        Set<String> ids = request.keyType() == GROUP_KEY ? groups : transactionalIds;
        ids.addAll(request.coordinatorKeys());
        if (!request.key().isEmpty()) {
            ids.add(request.key());
        }
    }

    /** Returns the topics, groups and transactional ids that the request concerns, as text. */
    String toText(TopicNames topicNames) {
        List<String> about = new ArrayList<>();
        for (TopicPart part : parts) {
            String name = part.name().isEmpty() ? topicNames.nameOf(part.topicId()) : part.name();
            about.add(
                    part.partitions().isEmpty()
                            ? name
                            : part.partitions().stream()
                                    .map(partition -> name + "-" + partition)
                                    .collect(Collectors.joining(" ")));
        }
        about.addAll(groups);
        about.addAll(transactionalIds);
        return String.join(" ", about);
    }
}
