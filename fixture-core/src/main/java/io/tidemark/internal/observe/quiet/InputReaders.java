package io.tidemark.internal.observe.quiet;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.clients.LocalClients;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Account.Reader;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the consumers that have fetched the input of a test and have not polled again. Commits do not matter: an application may
 * commit before its work, or never.
 *
 * @param connected the ids of the clients that have a connection
 */
public record InputReaders(Account account, LocalClients local, Set<String> connected, TestScope test) {
    /** Returns the oldest input that each consumer holds of each partition, except those of the topic that is checked. */
    public List<HeldInput> held(String checkedTopic) {
        Map<TopicPartition, Write> input = firstWritesOfInput();
        input.keySet().removeIf(partition -> partition.topic().equals(checkedTopic));
        Map<Reader, List<Delivery>> byReader = deliveries()
                .filter(sent -> carries(sent, input) && mayWork(sent.clientId()))
                .collect(Collectors.groupingBy(
                        sent -> new Reader(sent.clientId(), sent.partition()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        if (byReader.isEmpty()) {
            return List.of();
        }
        ClientBeans beans = ClientBeans.read();
        return byReader.values().stream().flatMap(all -> oldestHeld(all, beans)).toList();
    }

    /** Returns true if a consumer that may work has fetched input at all. */
    boolean hasFetched(String checkedTopic) {
        Map<TopicPartition, Write> input = firstWritesOfInput();
        input.keySet().removeIf(partition -> partition.topic().equals(checkedTopic));
        return deliveries().anyMatch(sent -> carries(sent, input) && mayWork(sent.clientId()));
    }

    private Stream<Delivery> deliveries() {
        return Stream.concat(
                account.deliveries().stream(),
                account.clients().values().stream()
                        .flatMap(client -> client.shareSteps().stream())
                        .filter(step -> step.type() == ShareStep.Type.ACQUIRED)
                        .map(ShareStep::asDelivery));
    }

    /**
     * The input is in the topics to which the test's thread has sent with producers of the fixture. Another write may be the application's,
     * so its topic counts only if it was written before any record of the test was fetched, and no other test runs.
     */
    private Map<TopicPartition, Write> firstWritesOfInput() {
        List<Write> writes = account.writes().stream()
                .filter(write -> test.includes(write.when()))
                .toList();
        Map<TopicPartition, Write> all = firstOf(writes, write -> true);
        long firstFetchedNanos = deliveries()
                .filter(sent -> carries(sent, all))
                .map(Delivery::when)
                .reduce((one, other) -> one.isBefore(other) ? one : other)
                .orElse(account.now())
                .nanos();
        Set<String> topics = writes.stream()
                .filter(write ->
                        isOfTest(write) || (!test.hasCompany() && write.when().nanos() - firstFetchedNanos < 0))
                .map(write -> write.partition().topic())
                .collect(Collectors.toSet());
        return firstOf(
                writes, write -> topics.contains(write.partition().topic()) && (!test.hasCompany() || isOfTest(write)));
    }

    private boolean isOfTest(Write write) {
        return hasTestSent(write.clientId(), write.partition().topic());
    }

    /** Returns true if the test's thread has sent to a topic with this producer of the fixture. */
    boolean hasTestSent(String clientId, String topic) {
        return Stream.of(test.thread(), Thread.currentThread())
                .flatMapToLong(thread -> local.lastSendNanos(thread, clientId, topic).stream())
                .anyMatch(test::includes);
    }

    private static Map<TopicPartition, Write> firstOf(List<Write> writes, Predicate<Write> counts) {
        Map<TopicPartition, Write> first = new HashMap<>();
        writes.stream().filter(counts).forEach(write -> first.putIfAbsent(write.partition(), write));
        return first;
    }

    private static boolean carries(Delivery sent, Map<TopicPartition, Write> firstWrites) {
        Write first = firstWrites.get(sent.partition());
        return first != null && first.when().isBefore(sent.when()) && first.baseOffset() < sent.endOffset();
    }

    private boolean mayWork(String clientId) {
        return connected.contains(clientId)
                && !local.isIdle(clientId)
                && !local.isPolledBy(clientId, test.thread())
                && !clientId.contains(OpenWork.RESTORE);
    }

    /** @param deliveries those of one partition to one consumer, the oldest first */
    private Stream<HeldInput> oldestHeld(List<Delivery> deliveries, ClientBeans beans) {
        Delivery last = deliveries.get(deliveries.size() - 1);
        ClientProfile client = account.client(last.clientId());
        OptionalLong polled = lastPoll(client.id(), beans);
        boolean isAcquired = !client.shareSteps().isEmpty();
        Stream<Delivery> held = isAcquired
                ? deliveries.stream().filter(sent -> !isAcknowledged(sent, client))
                : unpolled(deliveries, client, polled);
        OptionalLong inPoll = local.isInPoll(client.id()) ? OptionalLong.of(System.nanoTime()) : polled;
        return held.limit(1)
                .map(sent -> new HeldInput(sent, Duration.ofMillis(client.fetchMaxWaitMs()), inPoll, isAcquired));
    }

    /** A poll asks for the next records before it returns the last ones of a response. Only a later poll asks again. */
    private Stream<Delivery> unpolled(List<Delivery> deliveries, ClientProfile client, OptionalLong polled) {
        Delivery last = deliveries.get(deliveries.size() - 1);
        long position = account.positions().getOrDefault(new Reader(client.id(), last.partition()), 0L);
        When lastFetch = client.last(ApiKey.FETCH).orElse(last.when());
        boolean hasPolledAgain =
                client.hasFetchedAgain() || polled.stream().anyMatch(nanos -> nanos - lastFetch.nanos() > 0);
        boolean hasReturnedLast = position >= last.endOffset();
        // The first fetch after a response comes from the poll that returns its records.
        int finished = hasReturnedLast
                ? deliveries.size() - (hasPolledAgain ? 0 : 1)
                : deliveries.size() - (hasPolledAgain ? 1 : 2);
        // The classic protocol joins only in a poll, and drops what it has fetched for the partitions that it loses.
        return deliveries.stream().skip(Math.max(0, finished)).filter(sent -> client.last(ApiKey.JOIN_GROUP)
                .filter(sent.when()::isBefore)
                .isEmpty());
    }

    /** A share consumer cannot poll again before it has acknowledged its records. */
    private static boolean isAcknowledged(Delivery sent, ClientProfile client) {
        return client.shareSteps().stream()
                .anyMatch(step -> step.type() != ShareStep.Type.ACQUIRED
                        && step.partition().equals(sent.partition())
                        && sent.when().isBefore(step.when())
                        && step.fromOffset() < sent.endOffset()
                        && sent.fromOffset() < step.endOffset());
    }

    private OptionalLong lastPoll(String clientId, ClientBeans beans) {
        Long ofBean = beans.polledAfterNanos().get(clientId);
        return ofBean == null ? local.lastPollNanos(clientId) : OptionalLong.of(ofBean);
    }
}
