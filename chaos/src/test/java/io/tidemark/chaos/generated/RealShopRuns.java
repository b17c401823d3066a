package io.tidemark.chaos.generated;

import io.tidemark.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads the truth of each run of a real shop from the database, the cluster and the service themselves. It is what the last instance has left.
 * If an instance has given an order up, the state at that time counts too, since in production that order never comes again.
 */
final class RealShopRuns {
    private final Shop shop;
    private final RealDatabase database;
    private final ShopServices services;

    /** The state after each burst of the test itself. */
    private final List<ShopOracle.Run> ofTest = new ArrayList<>();

    private final List<Reading> ends = new ArrayList<>();
    private final List<Reading> withoutRedelivery = new ArrayList<>();
    private Cluster current;
    private int endsBeforeCurrent;
    private boolean isOfFirstBurst;

    private record Reading(int burst, ShopOracle.Run state) {}

    RealShopRuns(Shop shop, RealDatabase database, ShopServices services) {
        this.shop = shop;
        this.database = database;
        this.services = services;
    }

    /** Each run has a cluster of its own. */
    void onStart(Cluster cluster) {
        if (!cluster.equals(current)) {
            current = cluster;
            isOfFirstBurst = recordsOf(Shop.INPUT).findAny().isEmpty();
            services.reset();
            endsBeforeCurrent = ends.size();
        }
    }

    void onBurstOfTest() {
        ofTest.add(state());
    }

    void onStopInReplay() {
        ends.subList(endsBeforeCurrent, ends.size()).clear();
        readInto(ends);
    }

    /** Call it before an instance that has given an order up is restarted. */
    void beforeRedelivery() {
        readInto(withoutRedelivery);
    }

    /** Unlike a repeat by the shop, a copy has the time of its original, or another customer or amount. */
    private boolean hasCopies() {
        List<String> records = current.topic(Shop.INPUT).readCommittedRecords().stream()
                .map(record -> record.timestampMs() + " " + Encoding.JSON.decode(record.value()))
                .toList();
        return records.stream().distinct().count() < records.size()
                || recordsOf(Shop.INPUT)
                        .anyMatch(row -> shop.input().stream()
                                .noneMatch(order -> order.customer().equals(row.get("customer"))
                                        && Long.toString(order.amount()).equals(row.get("amount"))));
    }

    /** Leaves out a run that has got only a part of its burst, or a further record. */
    private void readInto(List<Reading> readings) {
        List<String> ids = recordsOf(Shop.INPUT).map(row -> row.get("order_id")).toList();
        boolean hasReplies = ids.stream().anyMatch(id -> id.startsWith(Shop.REPLY));
        if (hasCopies() || (hasReplies && isOfFirstBurst)) {
            return;
        }
        if (shop.input().stream().allMatch(order -> ids.contains((hasReplies ? Shop.REPLY : "") + order.id()))) {
            readings.add(new Reading(hasReplies ? 1 : 0, state()));
        }
    }

    private Stream<Map<String, String>> recordsOf(String topic) {
        return current.topic(topic).readCommittedRecords().stream().map(record -> Encoding.JSON.decode(record.value()));
    }

    private ShopOracle.Run state() {
        return ShopOracle.Run.of(
                shop,
                table -> RealShopBackend.withoutNulls(database.rows(table)),
                topic -> recordsOf(topic)
                        .filter(row ->
                                !topic.equals(Shop.INPUT) || row.get("order_id").startsWith(Shop.COMMAND))
                        .toList(),
                services);
    }

    /** The first two replays of a burst and its last one have no fault. */
    ShopOracle oracleOf(int burst) {
        ShopOracle oracle = new ShopOracle(shop, changesIn(burst, ofTest.get(burst)));
        List<ShopOracle.Run> runs = runsOf(burst, ends);
        List.of(0, 1, runs.size() - 1).forEach(run -> oracle.addUndisturbed(runs.get(run)));
        runs.forEach(run -> oracle.addTrial(run, false));
        runsOf(burst, withoutRedelivery).forEach(run -> oracle.addTrial(run, false));
        return oracle;
    }

    private List<ShopOracle.Run> runsOf(int burst, List<Reading> readings) {
        return readings.stream()
                .filter(one -> one.burst() == burst)
                .map(one -> changesIn(burst, one.state()))
                .toList();
    }

    private ShopOracle.Run changesIn(int burst, ShopOracle.Run state) {
        if (burst == 0) {
            return state;
        }
        Map<String, List<Map<String, String>>> places = new HashMap<>(state.places());
        places.replaceAll((place, rows) -> {
            List<Map<String, String>> changed = new ArrayList<>(rows);
            ofTest.get(burst - 1).in(place).forEach(changed::remove);
            return changed;
        });
        places.values().removeIf(List::isEmpty);
        return new ShopOracle.Run(places);
    }
}
