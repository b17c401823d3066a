package io.tidemark.chaos.schedule;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.OpenTransaction;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.RawClient;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** For each type of fault: a use of it, and what holds on the next line. A new type does not compile without its row. */
final class FaultTable {
    private static final Duration ALMOST_AN_HOUR = Duration.ofMinutes(55);

    private FaultTable() {}

    static Consumer<FaultTrial> rowOf(FaultType type) {
        String fault = type.text();
        return switch (type) {
            case KILL, LOSE_POWER, STOP -> after(fault + " 1", FaultTrial::leaderIsReplaced);
            case LOSE_ZONE -> after("loseZone a", FaultTrial::leaderIsReplaced);
            case ROLLING_RESTART ->
                after("rollingRestart 1ms", trial -> {
                    assertThat(trial.orders()).hasFullIsr();
                    assertThat(trial.orders().snapshot().leaderEpoch()).isPositive();
                });
            case KILL_SILENTLY, REFUSE_CONNECTIONS -> after(fault + " 1", FaultTrial::givesNoAnswer);
            case RESTART -> after("kill 1; restart 1", FaultTrial::leaderHasSteppedDown);
            case PAUSE, ISOLATE, STALL_REPLICATION -> after(fault + " 2", FaultTrial::onlyBroker3Replicates);
            case CUT, CUT_ONE_WAY -> after(fault + " 1 2", FaultTrial::onlyBroker3Replicates);
            case SPLIT -> after("split 2/1,3", FaultTrial::onlyBroker3Replicates);
            case STALL_PARTITION -> after("stallPartition 2 orders 0", FaultTrial::onlyBroker3Replicates);
            case RESUME ->
                after(
                        "pause 2; resume 2",
                        trial -> assertThat(trial.write(2, "refused")).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER));
            case HOLD_HIGH_WATERMARK ->
                after("holdHighWatermark orders 0", trial -> {
                    trial.leads(1);
                    trial.awaitTriggered();
                    assertThat(trial.orders())
                            .hasHighWatermark(1)
                            .hasLogEndOffset(2, 1)
                            .hasLogEndOffset(3, 1);
                });
            case ISOLATE_FROM_CONTROLLERS ->
                after("isolateFromControllers 1; elect orders 0 2", trial -> {
                    assertThat(trial.write(1, "lost")).isEqualTo(ErrorCode.NONE);
                    trial.chaos().heal();
                    assertThat(trial.valuesOn(1)).containsExactly("before");
                });
            case SLOW -> after("slow 1 3600000ms", FaultTable::writeIsDelayed);
            case DELAY_REQUEST -> after("delayRequest PRODUCE 1 3600000ms", FaultTable::writeIsDelayed);
            case LEAVE_UNANSWERED ->
                after(
                        "leaveUnanswered PRODUCE 1",
                        trial -> assertThatThrownBy(trial.writeWaits("before", "next")::join)
                                .hasMessageContaining("no answer"));
            case LOSE_ANSWER, CLOSE_CONNECTION ->
                after(fault + " PRODUCE 2", trial -> {
                    trial.givesNoAnswer();
                    assertThat(trial.valuesOn(1)).hasSize(type == FaultType.LOSE_ANSWER ? 2 : 1);
                });
            case ANSWER_ERROR ->
                after(
                        "answerError PRODUCE 2 POLICY_VIOLATION",
                        trial -> assertThat(trial.write(1, "refused")).isEqualTo(ErrorCode.POLICY_VIOLATION));
            case ADD_BROKER ->
                after("addBroker 4", trial -> trial.cluster().createTopic(topic -> topic.replicas(0, 4)));
            case REMOVE_BROKER ->
                after(
                        "addBroker 4; removeBroker 3",
                        trial -> assertThat(trial.orders()).hasIsr(1, 2, 4));
            case ADD_CONTROLLER ->
                after("addController 1002", trial -> assertThat(voters(trial)).containsOnly(1001, 1002));
            case REMOVE_CONTROLLER ->
                after(
                        "addController 1002; removeController 1002",
                        trial -> assertThat(voters(trial)).containsOnly(1001));
            case EVICT -> FaultTable::segmentsAreEvicted;
            case SLOW_DISK -> after("slowDisk 1 5ms", FaultTable::aWriteIsSlow);
            case SLOW_LOG_DIRECTORY -> after("slowLogDirectory 1 0 5ms", FaultTable::aWriteIsSlow);
            case SLOW_READS -> after("slowReads 1 5ms", FaultTable::aReadIsSlow);
            case SLOW_COLD_READS -> after("slowColdReads 1 5ms; evict 1 orders 0", FaultTable::aReadIsSlow);
            case FAIL_WRITES, FILL_DISK ->
                after(fault + " 2", trial -> {
                    trial.onlyBroker3Replicates();
                    FaultTrial.until("the halt", () -> trial.cluster().broker(2).state() == NodeState.FAILED);
                });
            case FAIL_READS ->
                after("failReads 1", trial -> {
                    trial.leads(1);
                    trial.awaitTriggered();
                    assertThat(trial.orders()).hasHighWatermark(1);
                });
            case FLIP_BIT ->
                after("flipBit 1 orders 0 0", trial -> {
                    assertThatThrownBy(trial::consume).hasStackTraceContaining("corrupt");
                    trial.chaos().heal();
                    assertThat(trial.consume()).isEqualTo("before");
                });
            case REBALANCE -> FaultTable::membersRejoin;
            case MOVE_GROUP, KILL_GROUP_COORDINATOR ->
                trial -> {
                    trial.consume();
                    changes(
                            trial,
                            fault + " billing",
                            cluster -> cluster.groups()
                                    .coordinatorPartition("billing")
                                    .leader());
                };
            case MOVE_TRANSACTION, KILL_TRANSACTION_COORDINATOR ->
                trial -> {
                    trial.chaos().openTransaction("payments", trial.orders(), "open");
                    changes(
                            trial,
                            fault + " payments",
                            cluster -> cluster.transaction("payments").coordinator());
                };
            case HOLD_MARKERS -> FaultTable::markersAreHeld;
            case ELECT, SHUFFLE_LEADERS ->
                after(type == FaultType.ELECT ? "elect orders 0 3" : fault, trial -> {
                    trial.leaderHasSteppedDown();
                    trial.chaos().heal();
                    assertThat(trial.orders()).hasLeader(1);
                });
            case ELECT_UNCLEAN ->
                after("stop 2; stop 3; stop 1; restart 2; electUnclean orders 0", trial -> trial.leads(2));
            case ADVANCE_CLOCK ->
                after(
                        "advanceClock 3600000ms",
                        trial -> assertThat(trial.clockAhead()).isGreaterThan(ALMOST_AN_HOUR));
            case SKEW ->
                after("skew 1 3600000ms", trial -> {
                    assertThat(trial.clockAhead()).isGreaterThan(ALMOST_AN_HOUR);
                    trial.chaos().heal();
                    assertThat(trial.clockAhead()).isLessThan(Duration.ofMinutes(5));
                });
            case FORGET_CONNECTIONS -> trial -> onlyTheOldConnectionIsSilent(trial, fault);
            case FORGET_IDLE_CONNECTIONS -> trial -> onlyTheOldConnectionIsSilent(trial, fault + " 1000ms client=old");
            case DROP_CONNECTS -> FaultTable::connectsAreDropped;
            case VANISH -> FaultTable::hostVanishes;
            case SWAP_ADDRESSES -> FaultTable::addressesAreSwapped;
            // This cluster has no TLS. CertificateFaultIT has one that does.
            case EXPIRE_CERTIFICATE ->
                trial -> assertThatThrownBy(() -> trial.play(fault + " 1")).hasMessageContaining("Security.TLS");
            case MOVE_BROKER -> trial -> broker1Moves(trial, fault + " 1");
            case MOVE_ALL_BROKERS -> trial -> broker1Moves(trial, fault);
            case MOVE_ALL_BROKERS_IN_TURN -> trial -> broker1Moves(trial, fault + " 1ms");
            case PIN_BOOTSTRAP_ADDRESS ->
                after("kill 1; pinBootstrapAddress 1", trial -> {
                    String address = trial.chaos().bootstrapAddress();
                    assertThat(RawClient.isAnsweredAt(address)).isFalse();
                    trial.chaos().heal();
                    assertThat(RawClient.isAnsweredAt(address)).isTrue();
                });
            case UNREPLICATED_WRITE -> hitsWrites(fault, "crashed before a follower had");
            case UNANSWERED_WRITE -> hitsWrites(fault, "crashed before it responded");
            case REORDERED_WRITES -> hitsWrites(fault, "while writes were in flight");
            case REFUSED_WRITES -> hitsWrites(fault, "refused writes");
            case RESTART_AT_REQUEST -> hitsWrites(fault, "restarted in turn");
            case KILL_BEFORE_COMMIT -> hitsACommit(fault, "crashed before it stored");
            case KILL_AFTER_COMMIT -> hitsACommit(fault, "crashed before it responded");
            case ADD_MEMBER -> FaultTable::aMemberTakesAPartition;
            case OUTAGE ->
                after(
                        "outage topic=orders",
                        trial -> assertThat(trial.write(1, "refused")).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS));
            case FENCE_BROKER ->
                after("fenceBroker 1", trial -> {
                    trial.leaderHasSteppedDown();
                    assertThat(trial.orders()).hasIsr(2, 3);
                    // Its next heartbeats must not bring it back.
                    FaultTrial.until(
                            "two heartbeats",
                            () -> trial.chaos().declared().get(0).triggerCount() > 1);
                    assertThatThrownBy(() -> trial.play("fenceBroker 1")).hasMessageContaining("it is [fenced]");
                });
            case HEAL_LINKS ->
                after("stallReplication 3; stallPartition 2 orders 0; healLinks", FaultTrial::onlyBroker3Replicates);
            case HEAL -> after("kill 1; stallReplication 3; heal", FaultTrial::isHealed);
        };
    }

    private static Consumer<FaultTrial> after(String steps, Consumer<FaultTrial> nextLine) {
        return trial -> {
            trial.play(steps);
            nextLine.accept(trial);
        };
    }

    private static Consumer<FaultTrial> hitsWrites(String incident, String effect) {
        // The long key gives each record a batch of its own.
        String key = "k".repeat(200);
        return after(incident + " client=shop topic=orders", trial -> {
            try (var producer = trial.cluster()
                    .clients()
                    .producer(String.class, String.class, Map.of("client.id", "shop", "batch.size", "0"))) {
                List.of("first", "second")
                        .forEach(value -> producer.send(new ProducerRecord<>("orders", 0, key, value)));
            }
            trial.awaitTriggered();
            assertThat(trial.chaos().declared().get(0).toString()).contains(effect);
            assertThat(trial.valuesOn(trial.orders().leader())).containsExactly("before", "first", "second");
        });
    }

    private static Consumer<FaultTrial> hitsACommit(String incident, String effect) {
        return after(incident + " group=billing", trial -> {
            try (var consumer = trial.consumer()) {
                consumer.assign(List.of(new TopicPartition("orders", 0)));
                assertThat(consumer.poll(FaultTrial.SOON)).hasSize(1);
                consumer.commitSync();
            }
            trial.awaitTriggered();
            assertThat(trial.chaos().declared().get(0).toString()).contains(effect);
        });
    }

    private static void changes(FaultTrial trial, String step, ToIntFunction<Cluster> coordinator) {
        trial.cluster().awaitHealthy(FaultTrial.SOON);
        int before = coordinator.applyAsInt(trial.cluster());
        trial.play(step);
        assertThat(coordinator.applyAsInt(trial.cluster())).isNotEqualTo(before);
    }

    private static void onlyTheOldConnectionIsSilent(FaultTrial trial, String step) {
        String address = trial.cluster().broker(1).address();
        try (RawClient old = new RawClient(address, "old")) {
            assertThat(old.isAnswered()).isTrue();
            trial.play(step);
            old.idle(Duration.ofSeconds(step.contains("Idle") ? 1 : 0));
            old.send();
            trial.awaitTriggered();
            trial.leads(1);
            assertThat(old.isSilent()).isTrue();
            trial.chaos().heal();
            assertThat(old.receives()).isFalse();
        }
    }

    private static void connectsAreDropped(FaultTrial trial) {
        String address = trial.cluster().broker(1).address();
        RawClient.assumeThatConnectsCanBeDropped();
        try (RawClient old = new RawClient(address, "old")) {
            assertThat(old.isAnswered()).isTrue();
            trial.play("dropConnects 1");
            assertThat(RawClient.connect(address, Duration.ofSeconds(1))).isEqualTo(RawClient.Connect.NO_ANSWER);
            assertThat(old.isAnswered()).isTrue();
        }
    }

    private static void hostVanishes(FaultTrial trial) {
        String address = trial.cluster().broker(1).address();
        RawClient.assumeThatConnectsCanBeDropped();
        try (RawClient old = new RawClient(address, "old")) {
            assertThat(old.isAnswered()).isTrue();
            trial.play("vanish 1");
            old.send(ApiKey.PRODUCE, 9, FaultTrial.produce(0, "lost"));
            trial.isIn(1, NodeState.KILLED);
            trial.leads(2);
            assertThat(old.isSilent()).isTrue();
            assertThat(RawClient.connect(address, Duration.ofMillis(300))).isEqualTo(RawClient.Connect.NO_ANSWER);
            trial.chaos().heal();
            assertThat(old.receives()).isFalse();
            assertThat(trial.valuesOn(1)).containsExactly("before", "next");
        }
    }

    private static void addressesAreSwapped(FaultTrial trial) {
        Cluster cluster = trial.cluster();
        String first = cluster.broker(1).address();
        String second = cluster.broker(2).address();
        trial.play("swapAddresses 1 2");
        assertThat(cluster.bootstrapServers()).startsWith(second + "," + first);
        cluster.awaitHealthy(FaultTrial.SOON);
        trial.chaos().leadership().elect("orders", 0, 1);
        // A fault of links must follow the broker, and not its former port.
        trial.play("cut 1 2");
        trial.onlyBroker3Replicates();
        trial.chaos().heal();
        assertThat(cluster.bootstrapServers()).startsWith(first + "," + second);
    }

    private static void broker1Moves(FaultTrial trial, String step) {
        String first = trial.cluster().broker(1).address();
        trial.play(step);
        assertThat(RawClient.connect(first, FaultTrial.SOON)).isEqualTo(RawClient.Connect.REFUSED);
        assertThat(RawClient.isAnsweredAt(trial.cluster().broker(1).address())).isTrue();
        trial.cluster().awaitHealthy(FaultTrial.SOON);
        trial.chaos().leadership().elect("orders", 0, 1);
        trial.commit("moved");
        trial.chaos().heal();
        assertThat(trial.cluster().broker(1).address()).isEqualTo(first);
    }

    private static void writeIsDelayed(FaultTrial trial) {
        assertThat(trial.writeWaits("before").join()).isEqualTo(ErrorCode.NONE);
        assertThat(trial.orders()).eventually().hasHighWatermark(2);
    }

    private static List<Integer> voters(FaultTrial trial) {
        return trial
                .cluster()
                .clients()
                .admin()
                .describeMetadataQuorum()
                .quorumInfo()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .voters()
                .stream()
                .map(voter -> voter.replicaId())
                .toList();
    }

    private static void aWriteIsSlow(FaultTrial trial) {
        trial.leads(1);
        assertThat(trial.chaos().declared().get(0).triggerCount()).isPositive();
    }

    private static void aReadIsSlow(FaultTrial trial) {
        assertThat(trial.consume()).isEqualTo("before");
        assertThat(trial.chaos().declared().get(0).triggerCount()).isPositive();
    }

    private static void segmentsAreEvicted(FaultTrial trial) {

        trial.play("evict 2 orders 0");
        assertThat(trial.orders().pageCache(2).residency().total().isNone()).isTrue();
    }

    private static void membersRejoin(FaultTrial trial) {
        try (var member = trial.consumer()) {
            member.subscribe(List.of("orders"));
            assertThat(member.poll(FaultTrial.SOON).count()).isOne();
            int generation = member.groupMetadata().generationId();
            trial.play("rebalance billing");
            FaultTrial.until("the next generation", () -> {
                member.poll(Duration.ZERO);
                return member.groupMetadata().generationId() > generation;
            });
        }
    }

    private static void aMemberTakesAPartition(FaultTrial trial) {
        try (var member = trial.consumer()) {
            member.subscribe(List.of("orders"));
            assertThat(member.poll(FaultTrial.SOON).count()).isOne();
            trial.play("addMember billing");
            FaultTrial.until("one partition", () -> {
                member.poll(Duration.ZERO);
                return member.assignment().size() == 1;
            });
            trial.chaos().heal();
            assertThat(trial.cluster().group("billing")).hasMembers(1);
        }
    }

    private static void markersAreHeld(FaultTrial trial) {
        OpenTransaction open = trial.chaos().openTransaction("payments", trial.orders(), "open");
        trial.play("holdMarkers " + trial.cluster().transaction("payments").coordinator());
        open.commit();
        trial.awaitTriggered();
        assertThat(trial.orders()).hasLastStableOffset(1);
        trial.chaos().heal();
        assertThat(trial.orders()).eventually().hasLastStableOffset(3);
    }
}
