package io.tidemark.chaos.schedule;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.requests.ReplicationRule;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Reads a {@link RequestRule} or a {@link ReplicationRule} from words. Each word is a call of the method with its name, with
 * the arguments after {@code =} and between commas. The last word declares the fault.
 *
 * <pre>
 * requests on=PRODUCE,FETCH fromClient=shop after=2 delay=50ms,20ms
 * replicationOf=3 partition=orders,0 stallAt=100
 * </pre>
 */
final class RuleText {
    private static final String REQUESTS = "requests";
    private static final String REPLICATION = "replicationOf";
    private static final int MANY = Integer.MAX_VALUE;

    private static final List<Method<RequestRule, RequestRule>> REQUEST_LIMITS = List.of(
            new Method<>("on", 1, MANY, (rule, call) -> rule.on(call.texts())),
            new Method<>("fromClient", 1, MANY, (rule, call) -> rule.fromClient(call.texts())),
            new Method<>("fromNodes", 0, MANY, (rule, call) -> rule.fromNodes(call.nodes())),
            new Method<>("fromAnyone", 0, 0, (rule, call) -> rule.fromAnyone()),
            new Method<>("between", 2, 2, (rule, call) -> rule.between(call.nodes()[0], call.nodes()[1])),
            new Method<>("toBroker", 1, MANY, (rule, call) -> rule.toBroker(call.nodes())),
            new Method<>("topic", 1, 1, (rule, call) -> rule.topic(call.topic())),
            new Method<>("partition", 2, 2, (rule, call) -> rule.partition(call.topic(), call.partition())),
            new Method<>("group", 1, 1, (rule, call) -> rule.group(call.texts()[0])),
            new Method<>("transactionalId", 1, 1, (rule, call) -> rule.transactionalId(call.texts()[0])),
            new Method<>("once", 0, 0, (rule, call) -> rule.once()),
            new Method<>("times", 1, 1, (rule, call) -> rule.times(call.count())),
            new Method<>("timesForEachClient", 1, 1, (rule, call) -> rule.timesForEachClient(call.count())),
            new Method<>("onNumber", 1, 1, (rule, call) -> rule.onNumber(call.count())),
            new Method<>("after", 1, 1, (rule, call) -> rule.after(call.count())),
            new Method<>(
                    "withProbability",
                    1,
                    2,
                    (rule, call) -> call.arguments().size() == 1
                            ? rule.withProbability(call.probability())
                            : rule.withProbability(call.probability(), call.seed())));

    private static final List<Method<RequestRule, RequestFault>> REQUEST_FAULTS = List.of(
            new Method<>("answer", 1, 1, (rule, call) -> rule.answer(call.error())),
            new Method<>("answerAfterwards", 1, 1, (rule, call) -> rule.answerAfterwards(call.error())),
            new Method<>("loseAnswer", 0, 0, (rule, call) -> rule.loseAnswer()),
            new Method<>("leaveUnanswered", 0, 0, (rule, call) -> rule.leaveUnanswered()),
            new Method<>("halfOpen", 0, 0, (rule, call) -> rule.halfOpen()),
            new Method<>("forgetConnections", 0, 0, (rule, call) -> rule.forgetConnections()),
            new Method<>("forgetIdleConnections", 1, 1, (rule, call) -> rule.forgetIdleConnections(call.time(0))),
            new Method<>("drop", 1, 1, (rule, call) -> rule.drop(call.time(0))),
            new Method<>("closeConnection", 0, 0, (rule, call) -> rule.closeConnection()),
            new Method<>("resetConnection", 0, 0, (rule, call) -> rule.resetConnection()),
            new Method<>(
                    "delay",
                    1,
                    2,
                    (rule, call) -> call.arguments().size() == 1
                            ? rule.delay(call.time(0))
                            : rule.delay(call.time(0), call.time(1))),
            new Method<>("delayAnswer", 1, 1, (rule, call) -> rule.delayAnswer(call.time(0))),
            new Method<>("limitBandwidth", 1, 1, (rule, call) -> rule.limitBandwidth(call.number("bytes a second"))),
            new Method<>("hold", 0, 0, (rule, call) -> rule.hold()),
            new Method<>("holdAnswer", 0, 0, (rule, call) -> rule.holdAnswer()),
            new Method<>("cutOff", 0, 0, (rule, call) -> rule.cutOff()),
            new Method<>("duplicate", 0, 0, (rule, call) -> rule.duplicate()),
            new Method<>("answerOutOfOrder", 0, 0, (rule, call) -> rule.answerOutOfOrder()),
            new Method<>("answerOneRecord", 0, 0, (rule, call) -> rule.answerOneRecord()),
            new Method<>("splitBatches", 0, 0, (rule, call) -> rule.splitBatches()),
            new Method<>("delayRecords", 1, 1, (rule, call) -> rule.delayRecords(call.time(0))),
            new Method<>("withholdRecords", 0, 0, (rule, call) -> rule.withholdRecords()));

    private static final List<Method<ReplicationRule, ReplicationRule>> REPLICATION_LIMITS = List.of(
            new Method<>("topic", 1, 1, (rule, call) -> rule.topic(call.topic())),
            new Method<>("partition", 2, 2, (rule, call) -> rule.partition(call.topic(), call.partition())));

    private static final List<Method<ReplicationRule, RequestFault>> REPLICATION_FAULTS = List.of(
            new Method<>("stall", 0, 0, (rule, call) -> rule.stall()),
            new Method<>("stallAt", 1, 1, (rule, call) -> rule.stallAt(call.number("an offset"))));

    /** A method of a rule, with the least and the most arguments that it takes. */
    private record Method<R, T>(String name, int least, int most, BiFunction<R, Call, T> body) {}

    private RuleText() {}

    static boolean beginsWith(String word) {
        return List.of(REQUESTS, REPLICATION).contains(Call.of(word).name());
    }

    /** @throws IllegalArgumentException if the words are no rule; no fault is declared then */
    static RequestFault declare(Chaos chaos, List<String> words) {
        List<Call> calls = new ArrayList<>(words.stream().map(Call::of).toList());
        Call first = calls.remove(0);
        if (first.name().equals(REQUESTS)) {
            first.requireArguments(0, 0);
            return declare(chaos.requests(), calls, REQUEST_LIMITS, REQUEST_FAULTS);
        }
        if (calls.size() != 2) {
            throw new IllegalArgumentException(
                    "Invalid stall " + words + ": expected the followers, a topic or a partition,"
                            + " and the fault, for example [replicationOf=3 partition=orders,0 stallAt=100]");
        }
        return declare(chaos.requests().replicationOf(first.nodes()), calls, REPLICATION_LIMITS, REPLICATION_FAULTS);
    }

    private static <R> RequestFault declare(
            R all, List<Call> calls, List<Method<R, R>> limits, List<Method<R, RequestFault>> faults) {
        if (calls.isEmpty()) {
            throw new IllegalArgumentException("The rule has no fault; end it with one of " + namesOf(faults));
        }
        R rule = all;
        Set<String> seen = new HashSet<>();
        for (Call call : calls.subList(0, calls.size() - 1)) {
            if (!seen.add(call.name())) {
                throw new IllegalArgumentException("The rule has [" + call.name() + "] twice; give it once");
            }
            rule = apply(rule, call, limits, "before the last word of a rule");
        }
        return apply(rule, calls.getLast(), faults, "at the end of a rule");
    }

    private static <R, T> T apply(R rule, Call call, List<Method<R, T>> methods, String place) {
        Method<R, T> method = methods.stream()
                .filter(each -> each.name().equals(call.name()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "[" + call.name() + "] cannot stand " + place + "; expected one of " + namesOf(methods)));
        call.requireArguments(method.least(), method.most());
        return method.body().apply(rule, call);
    }

    private static String namesOf(List<? extends Method<?, ?>> methods) {
        return String.join(", ", methods.stream().map(Method::name).toList());
    }

    /** One word of a rule. */
    private record Call(String name, List<String> arguments) {
        static Call of(String word) {
            String[] parts = word.split("=", 2);
            return new Call(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
        }

        void requireArguments(int least, int most) {
            if (arguments.size() < least || arguments.size() > most || arguments.contains("")) {
                String count = least == most ? "" + least : least + (most == MANY ? " or more" : " or " + most);
                throw invalid(most == 0 ? "none" : count + ", after = and between commas, without spaces");
            }
        }

        String[] texts() {
            return arguments.toArray(String[]::new);
        }

        int[] nodes() {
            return IntStream.range(0, arguments.size())
                    .map(index -> Integer.parseInt(get(index, ArgumentType.NODE)))
                    .toArray();
        }

        String topic() {
            return get(0, ArgumentType.TOPIC);
        }

        int partition() {
            return Integer.parseInt(get(1, ArgumentType.PARTITION));
        }

        int count() {
            return Integer.parseInt(get(0, ArgumentType.TIMES));
        }

        ErrorCode error() {
            return ErrorCode.valueOf(get(0, ArgumentType.ERROR));
        }

        Duration time(int index) {
            return Duration.ofMillis(ArgumentType.millisOf(get(index, ArgumentType.TIME)));
        }

        long number(String meaning) {
            return Long.parseLong(matching(0, "\\d{1,18}", meaning + ", as a whole number"));
        }

        double probability() {
            return Double.parseDouble(matching(0, "0?\\.\\d+|1(\\.0+)?", "a probability, such as 0.5"));
        }

        long seed() {
            return Long.parseLong(matching(1, "-?\\d{1,18}", "a probability, then a seed of up to 18 digits"));
        }

        private String get(int index, ArgumentType type) {
            if (!type.fits(arguments.get(index))) {
                throw invalid(type.meaning());
            }
            return arguments.get(index);
        }

        private String matching(int index, String pattern, String meaning) {
            if (!arguments.get(index).matches(pattern)) {
                throw invalid(meaning);
            }
            return arguments.get(index);
        }

        private IllegalArgumentException invalid(String expected) {
            return new IllegalArgumentException(
                    "Invalid arguments " + arguments + " for [" + name + "]: expected " + expected);
        }
    }
}
