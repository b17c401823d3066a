package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ThreadFamilyTest {
    private final ThreadFamily family = new ThreadFamily();

    /** Another test may construct a thread at the same moment, and take the expected id. */
    private long newMember() {
        return Stream.generate(
                        () -> family.call(() -> new Thread("never started")).threadId())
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

    @Test
    void aThreadThatACallerOrAMemberStartsStaysAMember() {
        long first = newMember();
        long second = newMember();

        family.onStart(first, Thread.currentThread().threadId());
        family.onStart(second, first);

        assertThat(Stream.of(first, second)).allMatch(family::contains);
    }
}
