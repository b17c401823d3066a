package io.tidemark.broker.architecture;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.rules.Ban;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Execution(ExecutionMode.CONCURRENT)
@Tag("lint")
class DoorsTest {
    static Stream<Ban> bans() {
        return Doors.BANS.stream();
    }

    @ParameterizedTest
    @MethodSource("bans")
    void brokerUsesTheOutsideWorldOnlyThroughItsDoors(Ban ban) {
        new Doors(CheckedClasses.broker())
                .rule(ban)
                .check(CheckedClasses.broker().classes());
    }

    static Stream<Arguments> violations() {
        return Stream.of(
                Arguments.of(Doors.SYSTEM_TIME, "log.ReadsTheSystemsClock.now()"),
                Arguments.of(Doors.SYSTEM_TIME, "references method <java.lang.System.nanoTime()>"),
                Arguments.of(Doors.THREADS, "log.StartsThreads.onAThread"),
                Arguments.of(Doors.THREADS, "log.StartsThreads.onTheCommonPool"),
                Arguments.of(Doors.FILES, "log.OpensFiles"),
                Arguments.of(Doors.SOCKETS, "log.OpensSockets"),
                Arguments.of(Doors.NETTY_TRANSPORT, "log.UsesNettyChannels"),
                Arguments.of(Doors.PROCESS, "log.PrintsToTheConsole"),
                Arguments.of(Doors.UNSEEDED_RANDOM, "log.DrawsUnseeded"),
                Arguments.of(Doors.NATIVE_CODE, "log.CallsNativeCode"));
    }

    @ParameterizedTest
    @MethodSource("violations")
    void reportsCodeThatBypassesADoorAndNamesTheReplacement(Ban ban, String violation) {
        CheckedClasses checkedClasses = CheckedClasses.violating();

        assertThatThrownBy(() -> new Doors(checkedClasses).rule(ban).check(checkedClasses.classes()))
                .hasMessageContaining(violation)
                .hasMessageContaining(ban.instead());
    }
}
