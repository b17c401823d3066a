package io.tidemark.broker.simulation.client;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.InitProducerIdRequest;
import io.tidemark.broker.protocol.message.InitProducerIdResponse;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.Sequences;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A simulated idempotent producer with up to five batches in flight on each partition. Like kafka-clients, it retries
 * in the order of the sequences: it sends only the first failed batch again, and no new batch before that has
 * succeeded. Later batches may fail with OUT_OF_ORDER_SEQUENCE_NUMBER. The first one must not, unless records were
 * lost.
 *
 * <p>Its very first batch is sent alone. A partition accepts any sequence from a producer that it does not know
 * (INV-32), so it might accept a later batch after it has rejected the first. The producer also stays within five
 * batches of the first one without an outcome, because a leader remembers the last five. Both limits come from Kafka.
 */
public final class PipelinedProducer extends SimulatedClient {
    private static final long PATIENCE_US = 12 * World.SECOND;
    private static final int MOST_UNDER_WAY = 5;
    private static final int VERSION = 13;

    private final int number;
    private final String topic;
    private final int partitions;
    private final long thinkMs;
    private final List<Lane> lanes = new ArrayList<>();
    private boolean isEnding;

    public PipelinedProducer(
            World world,
            ClusterOracle oracle,
            SimulatedMachine machine,
            int brokers,
            int number,
            String topic,
            int partitions) {
        super(world, oracle, machine, brokers);
        this.number = number;
        this.topic = topic;
        this.partitions = partitions;
        this.thinkMs = random.nextLong(10, 200);
    }

    @Override
    public void start() {
        loop.execute(() -> {
            refresh();
            for (int partition = 0; partition < partitions; partition++) {
                Lane lane = new Lane(partition, number * 100 + partition);
                lanes.add(lane);
                lane.think();
            }
        });
    }

    /** Starts no new batches. Those in flight continue until they have an outcome. */
    public void end() {
        isEnding = true;
    }

    public boolean isAtRest() {
        return lanes.stream().allMatch(lane -> lane.underWay.isEmpty());
    }

    @Override
    public String toString() {
        return "pipelined producer " + number + " of " + topic;
    }

    private static final class Batch {
        final List<String> values = new ArrayList<>();
        final int firstSequence;
        final long sinceUs;
        final long writtenAtMs;
        final Topic topic;
        final long index;
        boolean isWaiting;

        Batch(long index, int firstSequence, long sinceUs, long writtenAtMs, Topic topic) {
            this.index = index;
            this.firstSequence = firstSequence;
            this.sinceUs = sinceUs;
            this.writtenAtMs = writtenAtMs;
            this.topic = topic;
        }
    }

    /** The writes to one partition. */
    private final class Lane {
        private final int partition;
        private final int id;
        private final Deque<Batch> underWay = new ArrayDeque<>();
        private int nextNumber;
        private long producerId = -1;
        private short producerEpoch = -1;
        private int nextSequence;
        private long nextIndex;
        private boolean isKnown;

        Lane(int partition, int id) {
            this.partition = partition;
            this.id = id;
        }

        private void think() {
            later(random.nextLong(1, thinkMs + 2), this::next);
        }

        private void next() {
            if (isEnding) {
                return;
            }
            Topic known = topic(topic);
            if (known == null || known.leader(partition) < 0) {
                refresh();
            } else if (producerId < 0) {
                initialize();
                return;
            } else if (mayGo()) {
                Batch made = new Batch(
                        nextIndex++,
                        nextSequence,
                        world.nowUs(),
                        machine.clock().wallTimeMs(),
                        known);
                int count = random.nextInt(1, 4);
                for (int i = 0; i < count; i++) {
                    made.values.add(id + "-" + nextNumber++);
                }
                nextSequence = Sequences.add(nextSequence, count);
                underWay.add(made);
                attempt(made);
            }
            think();
        }

        private boolean mayGo() {
            Batch first = underWay.peek();
            long span = first == null ? 0 : nextIndex - first.index;
            return span < (isKnown ? MOST_UNDER_WAY : 1) && underWay.stream().noneMatch(one -> one.isWaiting);
        }

        private void initialize() {
            send(
                    anyBroker(),
                    new InitProducerIdRequest().setTransactionalId(null).setTransactionTimeoutMs(60_000),
                    -1,
                    response -> {
                        InitProducerIdResponse answer = (InitProducerIdResponse) response;
                        if (answer.errorCode() == 0) {
                            oracle.onProducerId(answer.producerId());
                            producerId = answer.producerId();
                            producerEpoch = answer.producerEpoch();
                        }
                        think();
                    },
                    this::think);
        }

        private void attempt(Batch sent) {
            Topic known = topic(topic);
            if (known != sent.topic || world.nowUs() - sent.sinceUs > PATIENCE_US) {
                giveUp();
                return;
            }
            int leader = known.leader(partition);
            if (leader < 0) {
                again(sent);
                return;
            }
            sent.isWaiting = false;
            send(
                    leader,
                    ProduceRequests.request(
                            known,
                            null,
                            partition,
                            (short) -1,
                            ProduceRequests.records(
                                    world,
                                    sent.values,
                                    sent.writtenAtMs,
                                    producerId,
                                    producerEpoch,
                                    sent.firstSequence)),
                    VERSION,
                    response -> onAnswer(sent, leader, (ProduceResponse) response),
                    () -> again(sent));
        }

        private void onAnswer(Batch sent, int leader, ProduceResponse response) {
            if (!underWay.contains(sent)) {
                return;
            }
            ProduceResponse.PartitionProduceResponse answer =
                    response.responses().get(0).partitionResponses().get(0);
            ErrorCode error = ErrorCode.forCode(answer.errorCode());
            if (error == ErrorCode.NONE) {
                oracle.onAcknowledged(
                        machine.id(), sent.topic.id, partition, answer.baseOffset(), sent.values, true, true);
                isKnown = true;
                underWay.remove(sent);
                sendFirst();
            } else if (ProduceRequests.RETRIABLE.contains(error) || error == ErrorCode.NOT_ENOUGH_REPLICAS) {
                again(sent);
            } else if (error == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
                if (sent == underWay.peek()) {
                    oracle.onOutOfOrder(machine.id(), leader, sent.topic.id, partition, sent.values);
                    giveUp();
                } else {
                    again(sent);
                }
            } else {
                oracle.onUnexpected(machine.id(), "Produce failed with " + error + ": " + answer.errorMessage());
                giveUp();
            }
        }

        private void again(Batch sent) {
            if (underWay.contains(sent)) {
                sent.isWaiting = true;
                refresh();
                later(random.nextLong(20, 120), this::sendFirst);
            }
        }

        /** Sends the first batch again if it has failed. The batches behind it wait until it has an outcome. */
        private void sendFirst() {
            Batch first = underWay.peek();
            if (first != null && first.isWaiting) {
                attempt(first);
            }
        }

        /**
         * Gives up all batches in flight, which may or may not be in the log. The next batch gets a new producer id.
         */
        private void giveUp() {
            underWay.clear();
            producerId = -1;
            nextSequence = 0;
            isKnown = false;
        }
    }
}
