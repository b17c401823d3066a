package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThreadFamilyTest {
    private final ThreadFamily family = new ThreadFamily();

    private long newMember() {
        return memberAmong(() -> family.call(() -> new Thread("never started")));
    }

    /** Another test may construct a thread at the same moment, and take the expected id. */
    private long memberAmong(Supplier<Thread> threads) {
        return Stream.generate(threads)
                .map(Thread::threadId)
                .filter(family::contains)
                .findFirst()
                .orElseThrow();
    }

    /** JUnit's pool may add a thread while an application starts, and run later tests in it. */
    @Test
    void aThreadOfAnotherFamilyCanCreateMembers() {
        for (int i = 0; i < 20; i++) {
            assertThat(new ThreadFamily().call(ThreadFamily::works)).isTrue();
        }
    }

    @Test
    void aThreadThatAStrangerStartsIsNoMember() {
        long mistaken = newMember();

        family.onStart(mistaken, Long.MAX_VALUE);

        assertThat(family.contains(mistaken)).isFalse();
    }

    /** After it has started an instance, the thread of a verdict creates the producer of the input, while the instance creates its own. */
    @Test
    void aThreadThatACallerStartsIsNoMemberIfAMemberWasConstructingOne() throws InterruptedException {
        AtomicLong mistaken = new AtomicLong();
        Thread member =
                family.call(() -> new Thread(() -> mistaken.set(memberAmong(() -> new Thread("never started")))));
        member.start();
        member.join();

        family.onStart(mistaken.get(), Thread.currentThread().threadId());

        assertThat(mistaken).hasPositiveValue();
        assertThat(family.contains(mistaken.get())).isFalse();
    }

    @Test
    void aThreadThatACallerOrAMemberStartsStaysAMember() {
        long first = newMember();
        long second = newMember();

        family.onStart(first, Thread.currentThread().threadId());
        family.onStart(second, first);

        assertThat(Stream.of(first, second)).allMatch(family::contains);
    }
}
