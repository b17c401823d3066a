package io.tidemark.chaos.model;

import static io.tidemark.chaos.model.Transcript.arguments;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.security.Security;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SequenceTest {
    @Test
    void seedDeterminesTheSequence() {
        assertThat(Sequence.draw(7))
                .isEqualTo(Sequence.draw(7))
                .extracting(Sequence::calls)
                .isNotEqualTo(Sequence.draw(8).calls());
    }

    @Test
    void everyOperationAndOptionIsDrawn() {
        List<Sequence> drawn = LongStream.range(0, 500)
                .boxed()
                .flatMap(seed -> Stream.of(Sequence.draw(seed), Sequence.drawWithApplications(seed)))
                .toList();

        assertThat(drawn).flatMap(SequenceTest::operations).contains(Operation.values());
        assertThat(drawn).flatMap(sequence -> sequence.shape().options()).contains(Shape.Option.values());
        assertThat(drawn).map(sequence -> sequence.shape().security()).contains(Security.values());
    }

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        List<Operation> needed = List.of(Operation.WRITE, Operation.RESET);
        Predicate<Sequence> fails = sequence ->
                operations(sequence).containsAll(needed) && sequence.shape().has(Shape.Option.COMPACTED);

        assertThat(LongStream.range(0, 200).mapToObj(Sequence::draw).filter(fails))
                .isNotEmpty()
                .allSatisfy(sequence -> {
                    Sequence shrunk = sequence.shrink(fails, 100);
                    assertThat(operations(shrunk)).containsExactlyInAnyOrderElementsOf(needed);
                    assertThat(shrunk.shape())
                            .isEqualTo(new Shape(1, Set.of(Shape.Option.COMPACTED), Security.NONE, Shape.NEWEST));
                });
    }

    @Test
    void shrinkingIsBounded() {
        AtomicInteger runs = new AtomicInteger();

        assertThat(Sequence.draw(1).shrink(sequence -> runs.incrementAndGet() < 0, 3))
                .isEqualTo(Sequence.draw(1));
        assertThat(runs).hasValue(3);
    }

    @Test
    void callsArePrintedAsJava() {
        Transcript transcript = new Transcript();
        transcript.add(new Shape(2, Set.of(Shape.Option.FIXED_PORT), Security.TLS, "3.9").java(7, 6000));
        transcript.add("cluster.topic('orders').write(" + arguments(List.of(1, "a\310")) + ")");

        assertThat(transcript.toString())
                .startsWith(
                        "Cluster.builder().seed(7L).brokers(2).controllers(1).combined(false).security(Security.TLS)")
                .contains(".config(\"port\", \"6000\")", ".config(\"tidemark.kafka.release\", \"3.9\")")
                .endsWith(";\ncluster.topic(\"orders\").write(1, \"a\\310\");");
        assertThat(transcript.lastMethods()).isEqualTo("topic.write");
    }

    private static List<Operation> operations(Sequence sequence) {
        return sequence.calls().stream().map(Sequence.Call::operation).toList();
    }
}
