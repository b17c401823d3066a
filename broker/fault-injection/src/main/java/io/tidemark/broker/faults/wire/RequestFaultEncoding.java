package io.tidemark.broker.faults.wire;

import static io.tidemark.broker.faults.wire.Encodings.BOOLEAN;
import static io.tidemark.broker.faults.wire.Encodings.INT;
import static io.tidemark.broker.faults.wire.Encodings.INT_SET;
import static io.tidemark.broker.faults.wire.Encodings.LONG;
import static io.tidemark.broker.faults.wire.Encodings.TEXT;
import static io.tidemark.broker.faults.wire.Encodings.enumOf;
import static io.tidemark.broker.faults.wire.Encodings.setOf;
import static io.tidemark.broker.faults.wire.Variants.variant;

import io.tidemark.broker.faults.request.AnswerAction.Answer;
import io.tidemark.broker.faults.request.AnswerAction.Duplicate;
import io.tidemark.broker.faults.request.ConnectionAction.Close;
import io.tidemark.broker.faults.request.ConnectionAction.Drop;
import io.tidemark.broker.faults.request.ConnectionAction.Forget;
import io.tidemark.broker.faults.request.ConnectionAction.LoseAnswer;
import io.tidemark.broker.faults.request.ConnectionAction.Mute;
import io.tidemark.broker.faults.request.DeliveryAction;
import io.tidemark.broker.faults.request.FetchAction.ReverseBatches;
import io.tidemark.broker.faults.request.FetchAction.WithholdRecords;
import io.tidemark.broker.faults.request.ObserveAction;
import io.tidemark.broker.faults.request.RequestAction;
import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.TimingAction.Bandwidth;
import io.tidemark.broker.faults.request.TimingAction.Delay;
import io.tidemark.broker.faults.request.TimingAction.Hold;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import java.util.List;
import java.util.Set;

/** The encoding of a request fault. */
final class RequestFaultEncoding {
    private static final Encoding<Set<ApiKey>> APIS = setOf(enumOf(ApiKey.class));
    private static final Encoding<Set<String>> TEXTS = setOf(TEXT);
    private static final Encoding<RequestScope.Senders> SENDERS = enumOf(RequestScope.Senders.class);
    private static final Encoding<ErrorCode> ERROR = enumOf(ErrorCode.class);

    private static final Encoding<RequestScope> SCOPE = Encoding.of(
            (out, scope) -> {
                APIS.write(out, scope.apis());
                TEXTS.write(out, scope.clientIds());
                INT_SET.write(out, scope.senders());
                SENDERS.write(out, scope.kind());
                INT_SET.write(out, scope.receivers());
                TEXT.write(out, scope.topic());
                out.writeInt(scope.partition());
                TEXT.write(out, scope.group());
                TEXT.write(out, scope.transactionalId());
            },
            in -> new RequestScope(
                    APIS.read(in),
                    TEXTS.read(in),
                    INT_SET.read(in),
                    SENDERS.read(in),
                    INT_SET.read(in),
                    TEXT.read(in),
                    INT.read(in),
                    TEXT.read(in),
                    TEXT.read(in)));

    private static final Encoding<Trigger> TRIGGER = Encoding.of(
            (out, trigger) -> {
                out.writeLong(trigger.skip());
                out.writeLong(trigger.most());
                out.writeDouble(trigger.probability());
                out.writeLong(trigger.seed());
                out.writeBoolean(trigger.isConditional());
                out.writeInt(trigger.mostOfEachClient());
            },
            in -> new Trigger(
                    LONG.read(in),
                    LONG.read(in),
                    in.readDouble("probability"),
                    LONG.read(in),
                    BOOLEAN.read(in),
                    INT.read(in)));

    static final Variants<RequestAction> ACTION = new Variants<>(
            "request action",
            List.of(
                    variant(
                            Answer.class,
                            (out, answer) -> {
                                ERROR.write(out, answer.error());
                                out.writeBoolean(answer.isHandled());
                            },
                            in -> new Answer(ERROR.read(in), BOOLEAN.read(in))),
                    variant(new Duplicate(), Duplicate.class),
                    variant(new LoseAnswer(), LoseAnswer.class),
                    variant(
                            Mute.class,
                            (out, mute) -> out.writeBoolean(mute.isHandled()),
                            in -> new Mute(BOOLEAN.read(in))),
                    variant(Drop.class, (out, drop) -> out.writeLong(drop.giveUpMs()), in -> new Drop(LONG.read(in))),
                    variant(
                            Close.class,
                            (out, close) -> out.writeBoolean(close.isReset()),
                            in -> new Close(BOOLEAN.read(in))),
                    variant(
                            WithholdRecords.class,
                            (out, withhold) -> out.writeLong(withhold.fromOffset()),
                            in -> new WithholdRecords(LONG.read(in))),
                    variant(new ReverseBatches(), ReverseBatches.class),
                    variant(new DeliveryAction.OneRecord(), DeliveryAction.OneRecord.class),
                    variant(new DeliveryAction.SmallBatches(), DeliveryAction.SmallBatches.class),
                    variant(
                            DeliveryAction.Late.class,
                            (out, late) -> out.writeLong(late.byMs()),
                            in -> new DeliveryAction.Late(LONG.read(in))),
                    variant(
                            ObserveAction.class,
                            (out, observe) -> out.writeBoolean(observe.holds()),
                            in -> new ObserveAction(BOOLEAN.read(in))),
                    variant(
                            Delay.class,
                            (out, delay) -> {
                                out.writeLong(delay.byMs());
                                out.writeLong(delay.jitterMs());
                                out.writeBoolean(delay.isHandled());
                            },
                            in -> new Delay(LONG.read(in), LONG.read(in), BOOLEAN.read(in))),
                    variant(
                            Bandwidth.class,
                            (out, bandwidth) -> out.writeLong(bandwidth.bytesPerSecond()),
                            in -> new Bandwidth(LONG.read(in))),
                    variant(
                            Hold.class,
                            (out, hold) -> {
                                out.writeBoolean(hold.isBefore());
                                out.writeBoolean(hold.isAfter());
                            },
                            in -> new Hold(BOOLEAN.read(in), BOOLEAN.read(in))),
                    variant(
                            Forget.class,
                            (out, forget) -> out.writeLong(forget.idleMs()),
                            in -> new Forget(LONG.read(in)))));

    static final Encoding<RequestFaultSpec> SPEC = Encoding.of(
            (out, fault) -> {
                out.writeLong(fault.id());
                SCOPE.write(out, fault.scope());
                TRIGGER.write(out, fault.trigger());
                ACTION.write(out, fault.action());
            },
            in -> new RequestFaultSpec(LONG.read(in), SCOPE.read(in), TRIGGER.read(in), ACTION.read(in)));

    private RequestFaultEncoding() {}
}
