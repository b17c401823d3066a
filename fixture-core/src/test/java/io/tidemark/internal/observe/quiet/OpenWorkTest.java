package io.tidemark.internal.observe.quiet;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.network.ClientActivity;
import io.tidemark.broker.faults.network.ClientActivity.Connection;
import io.tidemark.broker.faults.network.ClientActivity.Fetched;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OpenWorkTest {
    private static final GroupWork FINISHED = group("Stable", List.of("billing-1"), Map.of());

    private static GroupWork group(String state, List<String> readers, Map<String, Long> unfinished) {
        return new GroupWork("billing", state, readers, readers, new TreeMap<>(unfinished), Set.of());
    }

    private static SortedMap<Integer, ClientActivity> on(int broker, long changes, Connection... connections) {
        return new TreeMap<>(Map.of(
                broker, new ClientActivity(changes, changes == 0 ? "" : "PRODUCE of shop", List.of(connections))));
    }

    private static Connection fetching(String clientId, Fetched fetched) {
        return new Connection(clientId, "", fetched);
    }

    private static List<String> ofClients(SortedMap<Integer, ClientActivity> activities, List<GroupWork> groups) {
        return OpenWork.ofClients(activities, groups, client -> false);
    }

    @Test
    void finishedGroupHasNothingToDo() {
        assertThat(OpenWork.ofGroup(FINISHED)).isEmpty();
        assertThat(OpenWork.ofGroup(group("Empty", List.of(), Map.of()))).isEmpty();
    }

    @Test
    void namesTheRecordsThatAGroupHasNotFinished() {
        assertThat(OpenWork.ofGroup(group("Stable", List.of("billing-1"), Map.of("orders-0", 1L, "orders-1", 2L))))
                .containsExactly(
                        "group billing has not finished 1 record of orders-0; its members are [billing-1]",
                        "group billing has not finished 2 records of orders-1; its members are [billing-1]");
    }

    @Test
    void namesAGroupThatHasRecordsLeftButNoMembers() {
        assertThat(OpenWork.ofGroup(group("Empty", List.of(), Map.of("orders-0", 3L))))
                .containsExactly("group billing has not finished 3 records of orders-0, and has no members");
    }

    @Test
    void saysThatAGroupHasNeverCommitted() {
        assertThat(OpenWork.ofGroup(new GroupWork(
                        "billing",
                        "Stable",
                        List.of("billing-1"),
                        List.of("billing-1"),
                        new TreeMap<>(Map.of("orders-0", 1L)),
                        Set.of("orders-0"))))
                .containsExactly("group billing has not finished 1 record of orders-0, where it has never committed an"
                        + " offset; its members are [billing-1]");
    }

    @Test
    void namesARebalance() {
        assertThat(OpenWork.ofGroup(group("PreparingRebalance", List.of("billing-1"), Map.of())))
                .containsExactly("group billing is rebalancing (PreparingRebalance)");
    }

    @Test
    void namesARequestThatWaits() {
        assertThat(ofClients(on(2, 1, new Connection("shop", "PRODUCE", Fetched.NEVER)), List.of()))
                .containsExactly("PRODUCE of shop is not answered yet by broker 2");
    }

    @Test
    void consumerThatWaitsForRecordsHasNothingToDo() {
        assertThat(ofClients(on(1, 0, fetching("audit", Fetched.NOTHING)), List.of()))
                .isEmpty();
    }

    @Test
    void consumerWithRecordsIsBusy() {
        assertThat(ofClients(on(1, 0, fetching("audit", Fetched.RECORDS)), List.of()))
                .containsExactly("consumer audit has received records and not asked for more since");
        assertThat(ofClients(on(1, 0, fetching("billing-1", Fetched.RECORDS)), List.of(FINISHED)))
                .containsExactly("consumer billing-1 has received records and not asked for more since");
    }

    @Test
    void connectionThatAMemberNoLongerUsesDoesNotCount() {
        SortedMap<Integer, ClientActivity> activities = on(1, 0, fetching("billing-1", Fetched.RECORDS));
        activities.putAll(on(2, 0, fetching("billing-1", Fetched.NOTHING)));
        assertThat(ofClients(activities, List.of(FINISHED))).isEmpty();

        GroupWork withoutPartitions =
                new GroupWork("billing", "Stable", List.of("billing-1"), List.of(), new TreeMap<>(), Set.of());
        assertThat(ofClients(on(1, 0, fetching("billing-1", Fetched.RECORDS)), List.of(withoutPartitions)))
                .isEmpty();
    }

    @Test
    void restoredStateStoresAreNoWork() {
        assertThat(ofClients(on(1, 0, fetching("counts-StreamThread-1-restore-consumer", Fetched.RECORDS)), List.of()))
                .isEmpty();
    }

    @Test
    void namesAChangeBetweenTwoMoments() {
        assertThat(OpenWork.between(on(1, 4), on(1, 4))).isEmpty();
        assertThat(OpenWork.between(on(1, 4), on(1, 5))).containsExactly("broker 1 has just received PRODUCE of shop");
        assertThat(OpenWork.between(Map.of(), on(1, 0)))
                .containsExactly("broker 1 has just received its first requests");
    }
}
