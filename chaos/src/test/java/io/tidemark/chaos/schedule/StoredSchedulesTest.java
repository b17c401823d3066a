package io.tidemark.chaos.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The text of a schedule keeps its meaning. Commit 2053e3af wrote the test file with {@code everyFault().toString()}. Do
 * not change either: a new version of the format gets a file and a test of its own.
 */
class StoredSchedulesTest {
    @ParameterizedTest(name = "line ending {index}")
    @ValueSource(strings = {"\n", "\r\n"})
    void textWithEveryFaultParsesToTheSameSteps(String lineEnding) throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-2053e3af.txt")) {
            String text = new String(file.readAllBytes(), UTF_8).replaceAll("\\R", lineEnding);

            assertThat(Schedule.parse(text).steps())
                    .hasSize(45)
                    .containsExactlyElementsOf(everyFault().steps());
        }
    }

    @Test
    void textWithTheFaultThatWasAddedLaterParsesToTheSameStep() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).killSilently(2);
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-fc9148a9.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8)).steps())
                    .containsExactlyElementsOf(script.build().steps());
        }
    }

    @Test
    void textOfTheFourthReleaseParsesToTheSameSteps() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-f3a7d3ce.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8)).steps())
                    .hasSize(49)
                    .containsAll(everyFault().steps())
                    .containsAll(laterFaults().steps());
        }
    }

    @Test
    void textWithSlowReadsAndLogDirectoriesParsesToTheSameSteps() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).slowLogDirectory(2, 1, ofMillis(15));
        script.at(ofMillis(20)).slowReads(1, ofMillis(40_000));
        script.at(ofMillis(30)).maybe().slowColdReads(3, ofMillis(250));
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-slow-disks.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8))).isEqualTo(script.build());
        }
    }

    @Test
    void textWithFaultsOfConnectionsAndAddressesParsesToTheSameSteps() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).forgetConnections();
        script.at(ofMillis(20)).fromClient("app").toBroker(2).forgetIdleConnections(ofMillis(350_000));
        script.at(ofMillis(30)).maybe().dropConnects(1);
        script.at(ofMillis(40)).moveBroker(2);
        script.at(ofMillis(50)).moveAllBrokers();
        script.at(ofMillis(60)).moveAllBrokersInTurn(ofMillis(500));
        script.at(ofMillis(70)).pinBootstrapAddress(3);
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-cloud-networks.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8))).isEqualTo(script.build());
        }
    }

    @Test
    void textWithVanishedHostsSwapsAndCertificatesParsesToTheSameSteps() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).vanish(1);
        script.at(ofMillis(20)).maybe().swapAddresses(2, 3);
        script.at(ofMillis(30)).expireCertificate(2);
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-incidents.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8))).isEqualTo(script.build());
        }
    }

    @Test
    void textWithZonesRollsAndAimedIncidentsParsesToTheSameSteps() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).loseZone("eu-west-1a");
        script.at(ofMillis(20)).rollingRestart(ofMillis(500));
        script.at(ofMillis(30)).topic("orders").unreplicatedWrite();
        script.at(ofMillis(40)).fromClient("shop").topic("orders").unansweredWrite();
        script.at(ofMillis(50)).maybe().reorderedWrites();
        script.at(ofMillis(60)).transactionalId("bills").refusedWrites();
        script.at(ofMillis(70)).group("billing").killBeforeCommit();
        script.at(ofMillis(80)).transactionalId("bills").killAfterCommit();
        script.at(ofMillis(90)).fromClient("shop").restartAtRequest();
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-zones-and-aimed.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8))).isEqualTo(script.build());
        }
    }

    @Test
    void textWithMembersOutagesAndFencedBrokersParsesToTheSameSteps() throws IOException {
        Script script = Schedule.script();
        script.at(ofMillis(10)).addMember("billing");
        script.at(ofMillis(20)).maybe().outage();
        script.at(ofMillis(30)).fromClient("shop").topic("orders").outage();
        script.at(ofMillis(40)).fenceBroker(2);
        try (InputStream file = getClass().getResourceAsStream("/released/schedule-members-and-outages.txt")) {
            assertThat(Schedule.parse(new String(file.readAllBytes(), UTF_8))).isEqualTo(script.build());
        }
    }

    /** Commit 975964a3 wrote the file. */
    @Test
    void aSeedGeneratesTheSameScheduleOfAllFaults() throws IOException {
        Schedule drawn = Schedule.random(42, 1, 2, 3)
                .topic("orders", 2)
                .groups("billing")
                .transactionalIds("bills")
                .withAll()
                .lasting(ofMillis(30_000))
                .build();
        try (InputStream file = getClass().getResourceAsStream("/released/random-975964a3.txt")) {
            assertThat(drawn.steps())
                    .usingRecursiveFieldByFieldElementComparatorIgnoringFields("isMaybe")
                    .isEqualTo(Schedule.parse(new String(file.readAllBytes(), UTF_8))
                            .steps());
        }
    }

    /** Commit f3a7d3ce wrote its file from these steps and those of {@link #everyFault}. */
    private static Schedule laterFaults() {
        Script script = Schedule.script();
        script.at(ofMillis(440)).killSilently(2);
        script.at(ofMillis(450)).slowLogDirectory(2, 1, ofMillis(15));
        script.at(ofMillis(460)).slowReads(1, ofMillis(40_000));
        script.at(ofMillis(470)).maybe().slowColdReads(3, ofMillis(250));
        return script.build();
    }

    private static Schedule everyFault() {
        Script script = Schedule.script();
        script.at(ofMillis(0)).kill(1);
        script.at(ofMillis(10)).stop(2);
        script.at(ofMillis(20)).restart(1);
        script.at(ofMillis(30)).pause(3);
        script.at(ofMillis(40)).resume(3);
        script.at(ofMillis(50)).losePower(2);
        script.at(ofMillis(60)).slow(1, ofMillis(40));
        script.at(ofMillis(70)).addBroker(4);
        script.at(ofMillis(80)).removeBroker(4);
        script.at(ofMillis(90)).addController(1002);
        script.at(ofMillis(100)).removeController(1002);
        script.at(ofMillis(110)).isolate(1);
        script.at(ofMillis(120)).isolateFromControllers(2);
        script.at(ofMillis(130)).refuseConnections(3);
        script.at(ofMillis(140)).cut(1, 2);
        script.at(ofMillis(150)).cutOneWay(2, 3);
        script.at(ofMillis(160)).split(Set.of(1), Set.of(2, 3), Set.of(1001));
        script.at(ofMillis(170)).stallReplication(2);
        script.at(ofMillis(180)).stallPartition(2, "orders", 1);
        script.at(ofMillis(190)).holdHighWatermark("shop.orders-1", 0);
        script.at(ofMillis(200)).fromClient("app").toBroker(1).topic("orders").loseAnswer(ApiKey.PRODUCE, 2);
        script.at(ofMillis(210)).group("billing").leaveUnanswered(ApiKey.OFFSET_COMMIT, 1);
        script.at(ofMillis(220)).transactionalId("bills").answerError(ApiKey.END_TXN, 3, ErrorCode.NOT_COORDINATOR);
        script.at(ofMillis(230)).maybe().delayRequest(ApiKey.FETCH, 4, ofMillis(250));
        script.at(ofMillis(240)).closeConnection(ApiKey.METADATA, 1);
        script.at(ofMillis(250)).evict(1, "orders", 2);
        script.at(ofMillis(260)).slowDisk(2, ofMillis(15));
        script.at(ofMillis(270)).failWrites(1);
        script.at(ofMillis(280)).failReads(2);
        script.at(ofMillis(290)).fillDisk(3);
        script.at(ofMillis(300)).flipBit(1, "orders", 0, 5_000_000_000L);
        script.at(ofMillis(310)).rebalance("billing");
        script.at(ofMillis(320)).moveGroup("billing");
        script.at(ofMillis(330)).killGroupCoordinator("billing");
        script.at(ofMillis(340)).moveTransaction("bills");
        script.at(ofMillis(350)).killTransactionCoordinator("bills");
        script.at(ofMillis(360)).holdMarkers(2);
        script.at(ofMillis(370)).elect("orders", 0, 3);
        script.at(ofMillis(380)).shuffleLeaders();
        script.at(ofMillis(390)).electUnclean("orders", 1);
        script.at(ofMillis(400)).advanceClock(ofMillis(86_400_000));
        script.at(ofMillis(410)).skew(1, ofMillis(-500));
        script.at(ofMillis(420)).healLinks();
        script.at(ofMillis(430)).heal();
        script.when("half-is-out").maybe().cut(1, 3);
        return script.build();
    }
}
