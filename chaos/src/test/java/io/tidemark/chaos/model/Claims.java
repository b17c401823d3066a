package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.assertions.ClusterAssert;
import io.tidemark.assertions.PartitionAssert;
import io.tidemark.assertions.TopicAssert;
import io.tidemark.assertions.WaitingAssert;
import io.tidemark.chaos.model.Tally.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assertions of the fixture, each with the result that the model expects of it. */
final class Claims {
    /** How many claims of a kind are drawn after a call. All are checked at the end of a sequence. */
    private static final int PER_CALL = Integer.getInteger("io.tidemark.model.claims", 6);

    /** One in so many claims beside applications is also checked for a time. They stand still between two calls. */
    private static final int PER_LASTING = 8;

    private final Trial trial;
    private final List<Runnable> checks = new ArrayList<>();

    Claims(Trial trial) {
        this.trial = trial;
    }

    /** An assertion with its text, and whether what it says is true. */
    record Claim<A>(boolean holds, String java, Consumer<A> assertion) {}

    /** Takes claims about one subject. */
    abstract static class Statements<A> {
        private final Trial trial;

        Statements(Trial trial) {
            this.trial = trial;
        }

        abstract void passesIf(boolean holds, String java, Consumer<A> assertion);

        void passes(String java, Consumer<A> assertion) {
            passesIf(true, java, assertion);
        }

        void fails(String java, Consumer<A> assertion) {
            passesIf(false, java, assertion);
        }

        /** Claims that an assertion passes for this number, and fails for a neighbour. */
        void passesOnlyFor(long number, String method, BiConsumer<A, Integer> assertion) {
            passesOnlyFor(number, method, "", assertion);
        }

        /** @param before the arguments before the number */
        void passesOnlyFor(long number, String method, String before, BiConsumer<A, Integer> assertion) {
            int right = Math.toIntExact(number);
            int wrong = right == 0 || trial.below(2) == 0 ? right + 1 : right - 1;
            String call = method + "(" + (before.isEmpty() ? "" : before + ", ");
            passes(call + right + ")", it -> assertion.accept(it, right));
            fails(call + wrong + ")", it -> assertion.accept(it, wrong));
        }
    }

    /** The claims about one topic, partition, group, transaction or cluster. */
    final class About<A extends WaitingAssert<A, ?>> extends Statements<A> {
        private final String subject;
        private final Supplier<A> start;
        private final boolean mayBeLate;

        private About(String subject, Supplier<A> start, boolean mayBeLate) {
            super(trial);
            this.subject = subject;
            this.start = start;
            this.mayBeLate = mayBeLate;
        }

        /** Returns the same subject for what is promised only later, and not on the next line. */
        About<A> later() {
            return new About<>(subject, start, true);
        }

        @Override
        void passesIf(boolean holds, String java, Consumer<A> assertion) {
            boolean isLasting = trial.applications != null && !mayBeLate && checks.size() % PER_LASTING == 0;
            checks.add(() -> {
                check(holds, java, assertion);
                if (isLasting) {
                    check(
                            holds,
                            "throughout(Duration.ofMillis(1))." + java,
                            it -> assertion.accept(it.throughout(Duration.ofMillis(1))));
                }
            });
        }

        private void check(boolean holds, String java, Consumer<A> assertion) {
            if (holds) {
                requirePass(java, assertion);
            } else {
                requireFailure(java, catchThrowable(() -> assertion.accept(start.get())));
            }
            count(java, holds ? Result.TRUE_AND_PASSED : Result.FALSE_AND_REJECTED);
        }

        private void requirePass(String java, Consumer<A> assertion) {
            A chain = start.get();
            // eventually() refuses a true claim that an empty topic would pass, so satisfies(...) repeats those on
            // topics.
            boolean isRepeated = mayBeLate && chain instanceof TopicAssert;
            try {
                if (isRepeated) {
                    chain.eventually(Wire.PATIENCE).satisfies(topic -> assertion.accept(start.get()));
                } else {
                    assertion.accept(mayBeLate ? chain.eventually(Wire.PATIENCE) : chain);
                }
            } catch (AssertionError | RuntimeException e) {
                String call = isRepeated ? "satisfies(topic -> " + subject + "." + java + ")" : java;
                trial.transcript.add(subject + (mayBeLate ? ".eventually()." : ".") + call);
                throw e;
            }
        }

        private void requireFailure(String java, @Nullable Throwable thrown) {
            // Where nodes cannot answer, an exception is as good as a failure.
            if (thrown == null || (trial.model.hasKnownLeaders() && !(thrown instanceof AssertionError))) {
                trial.transcript.add("assertThrows(AssertionError.class, () -> " + subject + "." + java + ")");
                throw new AssertionError(
                        "The assertion must fail, but " + (thrown == null ? "passes" : "throws " + thrown), thrown);
            }
        }

        private void count(String java, Result result) {
            trial.tally.add(start.get().getClass(), subject + "." + java, result);
        }
    }

    <A extends WaitingAssert<A, ?>> About<A> about(String java, Supplier<A> start) {
        return new About<>(java, start, !trial.model.hasLongSessions());
    }

    About<TopicAssert> topic(String name) {
        return about("assertThat(cluster.topic('" + name + "'))", () -> assertThat(trial.cluster.topic(name)));
    }

    About<TopicAssert> readUncommitted() {
        return about(
                "assertThat(cluster.topic('orders')).readUncommitted()",
                () -> assertThat(trial.cluster.topic("orders")).readUncommitted());
    }

    About<TopicAssert> readCommitted() {
        return about(
                "assertThat(cluster.topic('orders')).readCommitted()",
                () -> assertThat(trial.cluster.topic("orders")).readCommitted());
    }

    About<PartitionAssert> partition(int partition) {
        return partition("orders", partition);
    }

    About<PartitionAssert> partition(String topic, int partition) {
        return about(
                "assertThat(cluster.partition('" + topic + "', " + partition + "))",
                () -> assertThat(trial.cluster.partition(topic, partition)));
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

    /** Checks all claims, and draws nothing. */
    void checkInOrder() {
        checks.forEach(Runnable::run);
    }

    void checkAll() {
        trial.shuffled(checks).forEach(Runnable::run);
    }
}
