package io.tidemark.chaos.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.Chaos;
import io.tidemark.requests.ReplicationRule;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A rule as text declares the same fault as the calls in Java. A new method of a rule needs a row in {@link RuleText}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FaultTextIT {
    private Cluster cluster;

    private record Argument(Object value, String text) {}

    @BeforeAll
    void start() {
        cluster = Cluster.builder().brokers(3).start();
    }

    @AfterAll
    void close() {
        cluster.close();
    }

    /** Returns the methods that take no code. */
    static Stream<Method> methods() {
        return Stream.of(RequestRule.class, ReplicationRule.class)
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method ->
                        List.of(method.getDeclaringClass(), RequestFault.class).contains(method.getReturnType()))
                .filter(method -> method.getDeclaringClass() != Object.class)
                .filter(method -> Stream.of(method.getParameterTypes()).noneMatch(Class::isInterface));
    }

    @ParameterizedTest
    @MethodSource("methods")
    void eachMethodOfARuleIsAWord(Method method) throws Exception {
        List<Argument> arguments = new ArrayList<>();
        for (Class<?> type : method.getParameterTypes()) {
            arguments.add(argument(type, arguments.size() + 2));
        }
        boolean isStall = method.getDeclaringClass() == ReplicationRule.class;
        boolean isFault = method.getReturnType() == RequestFault.class;
        Object rule = isStall ? cluster.requests().replicationOf(1, 2).topic("bills") : cluster.requests();
        Object result =
                method.invoke(rule, arguments.stream().map(Argument::value).toArray());
        RequestFault inJava = isFault
                ? (RequestFault) result
                : isStall ? ((ReplicationRule) result).stall() : ((RequestRule) result).duplicate();
        inJava.maybe().heal();
        String word = method.getName()
                + (arguments.isEmpty() ? "" : "=")
                + String.join(",", arguments.stream().map(Argument::text).toList());
        String text = isStall
                ? "replicationOf=1,2 " + (isFault ? "topic=bills " + word : word + " stall")
                : "requests " + word + (isFault ? "" : " duplicate");
        Chaos chaos = Chaos.on(cluster);

        FaultText.parse(text).inject(cluster, chaos);

        chaos.healRequests();
        assertThat(chaos.declared())
                .singleElement()
                .satisfies(fault -> assertThat(fault.name()).as(text).isEqualTo(inJava.toString()));
    }

    private static Argument argument(Class<?> type, int number) {
        return Map.<Class<?>, Argument>of(
                        int.class, new Argument(number, "" + number),
                        long.class, new Argument((long) number, "" + number),
                        double.class, new Argument(0.25, "0.25"),
                        int[].class, new Argument(new int[] {1, 3}, "1,3"),
                        String.class, new Argument("orders", "orders"),
                        String[].class, new Argument(new String[] {"PRODUCE", "FETCH"}, "PRODUCE,FETCH"),
                        ApiKey[].class, new Argument(new ApiKey[] {ApiKey.METADATA}, "METADATA"),
                        ErrorCode.class, new Argument(ErrorCode.POLICY_VIOLATION, "POLICY_VIOLATION"),
                        Duration.class, new Argument(Duration.ofMillis(number), number + "ms"))
                .get(type);
    }

    @Test
    void readsALineAsItIsPasted() {
        assertThat(FaultText.parse("# slow\r\n\r\n  maybe\tslow\u00A01  5ms \r\n"))
                .hasToString("maybe slow 1 5ms");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            requests                                  | The rule has no fault
            requests=PRODUCE hold                     | for [requests]: expected none
            requests hold once                        | [hold] cannot stand before the last word
            requests client=shop hold                 | expected one of on, fromClient
            requests topic=a topic=b hold             | [topic] twice
            requests topic=a,b hold                   | for [topic]: expected 1, after =
            requests fromClient= hold                 | for [fromClient]: expected 1 or more
            requests on=PRODUCE, FETCH hold           | without spaces
            requests times=0 hold                     | 1 or more
            requests times=99999999999 hold           | 1 or more
            requests withProbability=0,5 hold         | such as 0.5
            requests withProbability=0.0 hold         | above 0
            requests delay=5                          | such as 40ms
            requests answer=OOPS                      | an error by Kafka's name
            requests limitBandwidth=0                 | No request ever passes
            replicationOf=2 stall                     | a topic or a partition
            replicationOf topic=orders stall          | name at least one broker
            replicationOf=2 topic=orders stallAt=-1   | an offset
            """)
    void refusesAWrongRuleAndDeclaresNothing(String text, String cause) {
        Chaos chaos = Chaos.on(cluster);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> FaultText.parse(text).inject(cluster, chaos))
                .withMessageContaining(cause);
        assertThat(chaos.timeline()).isEmpty();
    }
}
