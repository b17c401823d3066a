package io.tidemark.chaos.internal.numbered;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.injection.Workload;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.numbered.InputProducer.Numbered;
import io.tidemark.chaos.internal.numbered.trials.Backlog;
import io.tidemark.chaos.internal.numbered.trials.OutputCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The records of the trials. Each trial has a few keys, and each key several records, so that a wrong order shows. If a later
 * record of a key would cover the loss of an earlier one, half of the keys get only one.
 */
final class TrialInput implements Workload {
    static final int RECORDS = 14;
    static final int KEYS = 7;

    /** Neither UTF-8 nor valid in a common format. */
    private static final String UNREADABLE = "fffeff";

    private final Description test;
    private final SeededInput input;
    private final Backlog backlog;
    private final Coverage coverage;
    private List<String> keys = List.of();
    /** The keys that get further records during the trial. */
    private List<String> moving = List.of();

    private long firstNumber;
    private boolean isHoldingBack;
    private boolean isSingle;

    TrialInput(Description test, SeededInput input, Backlog backlog, Coverage coverage) {
        this.coverage = coverage;
        this.test = test;
        this.input = input;
        this.backlog = backlog;
    }

    /**
     * Begins a trial, and returns the keys of its first records.
     *
     * @param holdsBack true if it goes without further records, which would overwrite what it has lost
     */
    List<String> begin(String name, boolean holdsBack) {
        isHoldingBack = holdsBack;
        boolean covers = backlog.any(OutputCheck::laterRecordsCover);
        if (covers && test.effects() == null) {
            input.chooseKeys();
        }
        input.beginTrial(name);
        firstNumber = input.nextNumber();
        keys = input.keys(RECORDS, KEYS);
        moving = keys;
        List<String> different = keys.stream().distinct().toList();
        if (covers && different.size() > 1) {
            moving = different.subList((different.size() + 1) / 2, different.size());
            keys = Stream.concat(different.stream(), moving.stream()).toList();
        }
        isSingle = input.beginSingle(isHoldingBack);
        return isSingle ? keys.subList(0, 1) : keys;
    }

    boolean allowsReplayOrder() {
        return input.replayed().contains(firstNumber);
    }

    @Override
    public void sendMore() {
        // A round has all keys.
        if (!isHoldingBack && (test.effects() == null || !backlog.any(OutputCheck::laterRecordsCover))) {
            input.sendBehind(moving);
        }
    }

    @Override
    public boolean isSingle() {
        return isSingle;
    }

    @Override
    public boolean isAllOut() {
        return backlog.size() == 0;
    }

    @Override
    public Duration duration() {
        return backlog.latency();
    }

    @Override
    public void sendAgain() {
        input.sendAgain(firstNumber);
    }

    @Override
    public void sendUnreadable() {
        sendWithExtra(like -> InputProducer.copy(like, like.partition(), null, unreadableValue()));
    }

    static byte[] unreadableValue() {
        return HexFormat.of().parseHex(UNREADABLE);
    }

    @Override
    public boolean sendTombstones() {
        if (!backlog.any(OutputCheck::isAggregation)) {
            sendWithExtra(like -> InputProducer.copy(like, like.partition(), null, null));
        } else if (test.inputRecords() == null) {
            // A key that has no value to delete.
            sendWithExtra(like -> new ProducerRecord<>(like.topic(), "deleted-key".getBytes(UTF_8), null));
        }
        return !backlog.any(OutputCheck::isAggregation) || test.inputRecords() == null;
    }

    /** Sends records, and in their middle one that needs no output. */
    private void sendWithExtra(UnaryOperator<ProducerRecord<byte[], byte[]>> extra) {
        input.send(keys, false, records -> {
            List<Numbered> all = new ArrayList<>(records);
            all.add(
                    all.size() / 2,
                    new Numbered(
                            InputProducer.EXTRA,
                            extra.apply(all.get(all.size() / 2).record())));
            return all;
        });
    }

    @Override
    public void sendWithTimestamps(long stepMs) {
        if (input.closesWindows()) {
            sendChanged(one -> EventTime.reordered(one, stepMs < 0));
            return;
        }
        AtomicLong timestamp = new AtomicLong(input.nextTimestamp());
        sendChanged(one -> one.at(one.record().partition(), timestamp.getAndAdd(stepMs)));
    }

    @Override
    public void sendToNewPartitions() {
        Cluster cluster = test.cluster();
        Map<String, Integer> added = test.inputs().stream()
                .collect(Collectors.toMap(
                        topic -> topic,
                        topic -> cluster.topic(topic).partitions().size()));
        try (Admin admin = Admin.create(new HashMap<String, Object>(cluster.adminConfig()))) {
            added.forEach((topic, count) -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(count + 1)))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join());
        }
        cluster.awaitMetadata(test.patience());
        sendChanged(one -> one.at(added.get(one.record().topic()), one.record().timestamp()));
    }

    private void sendChanged(UnaryOperator<Numbered> change) {
        input.send(keys, false, records -> records.stream().map(change).toList());
    }

    @Override
    public Set<String> inputTopics() {
        return Set.copyOf(test.inputs());
    }

    @Override
    public SortedSet<Integer> partitionsWithInput() {
        return input.acknowledged().stream()
                .filter(one -> one.number() >= firstNumber && test.source() == null)
                .flatMap(one -> Stream.ofNullable(one.partition()))
                .map(partition -> Integer.valueOf(partition.substring(partition.lastIndexOf('-') + 1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void notTried(String what, String why) {
        coverage.notTried(what, why);
    }

    @Override
    public void allowReplayOrder() {
        input.allowReplayOrder(firstNumber);
    }
}
