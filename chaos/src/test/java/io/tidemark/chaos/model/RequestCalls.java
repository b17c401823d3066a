package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.ClusterNode;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.requests.RequestRule;
import io.tidemark.state.ReplicaRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** Faults of the requests of clients. */
final class RequestCalls {
    private static final ErrorCode REFUSED = ErrorCode.POLICY_VIOLATION;

    /** A fault, what the client gets, and how often the record is in the log then. */
    private record Effect(String java, Consumer<RequestRule> declare, ErrorCode answer, int copies) {}

    private RequestCalls() {}

    static void failNext(Trial trial) {
        Effect effect = trial.pick(List.of(
                new Effect("answer(ErrorCode.POLICY_VIOLATION)", rule -> rule.answer(REFUSED), REFUSED, 0),
                new Effect(
                        "answerAfterwards(ErrorCode.POLICY_VIOLATION)",
                        rule -> rule.answerAfterwards(REFUSED),
                        REFUSED,
                        1),
                new Effect("loseAnswer()", RequestRule::loseAnswer, Wire.NO_ANSWER, 1),
                new Effect("closeConnection()", RequestRule::closeConnection, Wire.NO_ANSWER, 0),
                new Effect("resetConnection()", RequestRule::resetConnection, Wire.NO_ANSWER, 0),
                new Effect("duplicate()", RequestRule::duplicate, ErrorCode.NONE, 2),
                new Effect(
                        "delay(Duration.ofMillis(5))", rule -> rule.delay(Duration.ofMillis(5)), ErrorCode.NONE, 1)));
        declare(trial, effect);
        int leader = trial.orders(0).leader();
        String value = trial.newName("v");
        assertThat(RecordCalls.send(trial, leader, 0, -1, value))
                .as("the answer")
                .isEqualTo(effect.answer());
        checkLog(trial, leader, value, effect);
    }

    private static void checkLog(Trial trial, int leader, String value, Effect effect) {
        List<ReplicaRecord> log = trial.orders(0).recordsOn(leader);
        assertThat(log).filteredOn(record -> value.equals(record.valueText())).hasSize(effect.copies());
        trial.model.records.doubtful.add(new Written(0, -1, Wire.keyOf(value), value, null));
        trial.model.records.resolve(0, log);
    }

    /** Keeps a write waiting, and checks how it ends at the heal. */
    static void holdNext(Trial trial) {
        Effect effect = trial.pick(List.of(
                new Effect("hold()", RequestRule::hold, ErrorCode.NONE, 1),
                new Effect("holdAnswer()", RequestRule::holdAnswer, ErrorCode.NONE, 1),
                new Effect("delay(Duration.ofHours(1))", rule -> rule.delay(Duration.ofHours(1)), ErrorCode.NONE, 1),
                new Effect("halfOpen()", RequestRule::halfOpen, Wire.NO_ANSWER, 0)));
        trial.openChaos();
        declare(trial, effect);
        int leader = trial.orders(0).leader();
        String value = trial.newName("v");
        Future<Wire.Answer> answer = trial.get(
                "RequestCalls.writeUntilTriggered(%s, cluster.broker(%s), '%s')"
                        .formatted(trial.chaosName(), leader, value),
                () -> writeUntilTriggered(trial.scope(), trial.cluster.broker(leader), value));
        assertThat(answer).as("the write before the heal").isNotDone();
        trial.closeChaos();
        assertThat(Wire.result(answer).error()).as("the answer").isEqualTo(effect.answer());
        checkLog(trial, leader, value, effect);
    }

    static Future<Wire.Answer> writeUntilTriggered(Chaos chaos, ClusterNode leader, String value) {
        FutureTask<Wire.Answer> answer = new FutureTask<>(() -> Wire.write(leader, "orders", 0, -1, value));
        new Thread(answer).start();
        Wire.until("the fault", () -> chaos.declared().get(0).triggerCount() > 0);
        return answer;
    }

    private static void declare(Trial trial, Effect effect) {
        trial.chaos(
                "requests().on('PRODUCE').topic('orders').once()." + effect.java(),
                chaos -> effect.declare()
                        .accept(chaos.requests().on("PRODUCE").topic("orders").once()));
    }

    /** Declares faults that last: one that each probe shows, and one that must affect nobody else. */
    static void refuseAll(Trial trial) {
        int broker = trial.pick(trial.model.brokers());
        trial.chaos(
                "cutClient('stranger', " + broker + ").maybe()",
                chaos -> chaos.cutClient("stranger", broker).maybe());
        trial.chaos(
                "requests().on('PRODUCE').topic('probe').answer(ErrorCode.POLICY_VIOLATION).maybe()",
                chaos -> chaos.requests()
                        .on("PRODUCE")
                        .topic("probe")
                        .answer(REFUSED)
                        .maybe());
        trial.injected(Kind.REFUSED_PROBES, Model.NO_NODE);
    }
}
