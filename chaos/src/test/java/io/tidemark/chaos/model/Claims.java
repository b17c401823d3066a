package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.assertions.ClusterAssert;
import io.tidemark.assertions.PartitionAssert;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.assertions.WaitingAssert;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Assertions of the fixture, each with the result that the model expects of it. */
final class Claims {
    /** How many claims of a kind are drawn after a call. All are checked at the end of a sequence. */
    private static final int PER_CALL = Integer.getInteger("tidemark.model.claims", 6);

    private final Trial trial;
    private final List<Runnable> checks = new ArrayList<>();

    Claims(Trial trial) {
        this.trial = trial;
    }

    /** The claims about one topic, partition, group, transaction or cluster. */
    final class About<A extends WaitingAssert<A, ?>> {
        private final String subject;
        private final Supplier<A> start;
        private final boolean mayBeLate;

        private About(String subject, Supplier<A> start, boolean mayBeLate) {
            this.subject = subject;
            this.start = start;
            this.mayBeLate = mayBeLate;
        }

        /** Returns the same subject for what is promised only later, and not on the next line. */
        About<A> later() {
            return new About<>(subject, start, true);
        }

        void passes(String java, Consumer<A> assertion) {
            checks.add(() -> {
                try {
                    assertion.accept(mayBeLate ? start.get().eventually(Wire.PATIENCE) : start.get());
                } catch (AssertionError | RuntimeException e) {
                    trial.transcript.add(subject + (mayBeLate ? ".eventually()." : ".") + java);
                    throw e;
                }
            });
        }

        void fails(String java, Consumer<A> assertion) {
            checks.add(() -> {
                Throwable thrown = catchThrowable(() -> assertion.accept(start.get()));
                // Where nodes cannot answer, an exception is as good as a failure.
                if (thrown == null || (trial.model.hasKnownLeaders() && !(thrown instanceof AssertionError))) {
                    trial.transcript.add("assertThrows(AssertionError.class, () -> " + subject + "." + java + ")");
                    throw new AssertionError(
                            "The assertion must fail, but " + (thrown == null ? "passes" : "throws " + thrown), thrown);
                }
            });
        }

        void passesIf(boolean holds, String java, Consumer<A> assertion) {
            if (holds) {
                passes(java, assertion);
            } else {
                fails(java, assertion);
            }
        }

        /** Claims that an assertion passes for this number, and fails for a neighbour. */
        void passesOnlyFor(long number, String method, BiConsumer<A, Integer> assertion) {
            int right = Math.toIntExact(number);
            int wrong = right == 0 || trial.below(2) == 0 ? right + 1 : right - 1;
            passes(method + "(" + right + ")", it -> assertion.accept(it, right));
            fails(method + "(" + wrong + ")", it -> assertion.accept(it, wrong));
        }
    }

    <A extends WaitingAssert<A, ?>> About<A> about(String java, Supplier<A> start) {
        return new About<>(java, start, !trial.model.hasLongSessions());
    }

    About<TopicAssert> topic(String name) {
        return about("assertThat(cluster.topic('" + name + "'))", () -> assertThat(trial.cluster.topic(name)));
    }

    About<TopicAssert> readCommitted() {
        return about(
                "assertThat(cluster.topic('orders')).readCommitted()",
                () -> assertThat(trial.cluster.topic("orders")).readCommitted());
    }

    About<PartitionAssert> partition(int partition) {
        return about(
                "assertThat(cluster.partition('orders', " + partition + "))",
                () -> assertThat(trial.orders(partition)));
    }

    About<ClusterAssert> cluster() {
        return about("assertThat(cluster)", () -> assertThat(trial.cluster));
    }

    /** Checks in a random order, because only the first assertion after a call meets what is still under way. */
    void check() {
        trial.shuffled(checks).stream()
                .limit(trial.isEnding ? checks.size() : PER_CALL)
                .forEach(Runnable::run);
    }
}
