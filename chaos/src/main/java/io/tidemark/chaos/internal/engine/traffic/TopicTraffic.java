package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.JoinGroupRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateways;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The topics that the instances read and write through their gateways. Thread-safe. */
public final class TopicTraffic {
    /** What follows the id of a Streams application in the names of its own topics. The last two belong to foreign-key joins. */
    private static final Pattern OF_STREAMS = Pattern.compile("-.+-(changelog|repartition"
            + "|subscription-(registration|response)-topic|SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic)");

    private static final Pattern OF_CONNECT = Pattern.compile("(.+)-(config|offset|status)");

    private final Gateways gateways;
    private final StartupRequests starts;
    private final Set<String> groups = ConcurrentHashMap.newKeySet();
    private final Set<String> groupsOfWorkers = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<StartupRequests.Sender>> senders = new ConcurrentHashMap<>();
    private final Map<String, Long> written = new ConcurrentHashMap<>();
    private final Set<String> writtenPlainly = ConcurrentHashMap.newKeySet();
    private final Set<String> read = ConcurrentHashMap.newKeySet();
    private final Set<String> readUncommitted = ConcurrentHashMap.newKeySet();
    private final Map<String, Set<String>> shareGroups = new ConcurrentHashMap<>();

    TopicTraffic(Gateways gateways, StartupRequests starts) {
        this.starts = starts;
        this.gateways = gateways;
    }

    void onRequest(Exchange exchange, StartupRequests.Sender sender) {
        if (exchange.request() instanceof ProduceRequest produce) {
            groups.addAll(exchange.gateway().groups());
            for (var topic : produce.topicData()) {
                String name = gateways.topicName(topic.name(), topic.topicId());
                senders.computeIfAbsent(name, first -> ConcurrentHashMap.newKeySet())
                        .add(sender);
                if (produce.transactionalId() == null) {
                    writtenPlainly.add(name);
                }
                topic.partitionData().forEach(one -> written.merge(name, StepReader.count(one.records()), Long::sum));
            }
        } else if (exchange.request() instanceof FetchRequest fetch) {
            fetch.topics().forEach(topic -> {
                String name = gateways.topicName(topic.topic(), topic.topicId());
                read.add(name);
                if (fetch.isolationLevel() == 0) {
                    readUncommitted.add(name);
                }
            });
        } else if (exchange.request() instanceof ShareFetchRequest fetch) {
            fetch.topics().forEach(topic -> {
                String name = gateways.topicName(topic.topicId());
                read.add(name);
                shareGroups
                        .computeIfAbsent(name, _ -> ConcurrentHashMap.newKeySet())
                        .add(String.valueOf(fetch.groupId()));
            });
        } else if (exchange.request() instanceof JoinGroupRequest join && "connect".equals(join.protocolType())) {
            groupsOfWorkers.add(join.groupId());
        }
    }

    /** Returns how many records were sent to each topic, whatever became of them. */
    public Map<String, Long> written() {
        return Map.copyOf(written);
    }

    /** Returns true if the topic was written, and only in transactions. */
    public boolean isTransactional(String topic) {
        return written.containsKey(topic) && !writtenPlainly.contains(topic);
    }

    /** Returns true if only instances that had not got input yet have written the topic. */
    public boolean isWrittenOnlyAtStart(String topic) {
        return starts.areAllStarting(senders.getOrDefault(topic, Set.of()));
    }

    /** Returns true if Kafka Streams or Kafka Connect keeps its own state in this topic. */
    public boolean isInternal(String topic) {
        return isInternalToStreams(topic) || isInternalToConnect(topic);
    }

    /** Returns true if Kafka Streams gives this name to a topic of a group that a producing instance has joined. */
    private boolean isInternalToStreams(String topic) {
        return groups.stream()
                .anyMatch(group -> topic.startsWith(group)
                        && OF_STREAMS.matcher(topic.substring(group.length())).matches());
    }

    /** Returns true if the instances are workers of Kafka Connect, and read this topic, which is named after their group. */
    private boolean isInternalToConnect(String topic) {
        Matcher name = OF_CONNECT.matcher(topic);
        return name.matches() && groupsOfWorkers.contains(name.group(1)) && isRead(topic);
    }

    /** Returns true if a consumer has fetched the topic with {@code isolation.level=read_uncommitted}. */
    public boolean isReadUncommitted(String topic) {
        return readUncommitted.contains(topic);
    }

    /** Returns the share groups that have fetched the topic. */
    public Set<String> shareGroupsOf(String topic) {
        return Set.copyOf(shareGroups.getOrDefault(topic, Set.of()));
    }

    public boolean isRead(String topic) {
        return read.contains(topic);
    }
}
