package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Guard;
import io.tidemark.chaos.generated.Application.Store;
import io.tidemark.chaos.generated.Application.Work;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.Output;
import io.tidemark.chaos.internal.numbered.described.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** What a test says about the output of a model: the promise, and a function that reads the topic or the sink. */
final class ModelDescription {
    private static final String VOUCHERS = "vouchers";

    private final Application form;
    private final ModelBackend backend;
    private final Table table;

    ModelDescription(Application form, ModelBackend backend) {
        this.form = form;
        this.backend = backend;
        this.table = Table.allOf(form).get(form.target());
    }

    static boolean hasFinalValues(Application form) {
        return Set.of(Work.ADD, Work.RUNNING_BALANCE, Work.MOVE_DATE, Work.OVERWRITE, Work.DELETE)
                .contains(form.work());
    }

    List<String> topics() {
        return form.store() == Store.TOPIC ? List.of(form.target()) : List.of();
    }

    Promise promise() {
        if (hasFinalValues(form)) {
            return new Promise(Map.of(), null, false, true, this::finalValues);
        }
        LongFunction<List<String>> amount =
                number -> List.of(Long.toString(form.order(number).amount()));
        return form.work() == Work.BATCH
                ? Promise.ONE_EACH
                : new Promise(Map.of(Promise.ANY_TOPIC, amount), null, form.guard() == Guard.EVENT_ID, true, null);
    }

    private Map<String, ?> finalValues(List<Input> inputs) {
        Map<String, List<Order>> orders = new TreeMap<>();
        inputs.forEach(input -> orders.computeIfAbsent(
                        form.work() == Work.DELETE ? VOUCHERS : input.key(), first -> new ArrayList<>())
                .add(backend.log.get((int) input.offset())));
        Map<String, Object> values = new TreeMap<>();
        orders.forEach((key, all) -> values.put(
                key,
                switch (form.work()) {
                    case ADD, RUNNING_BALANCE ->
                        all.stream().mapToLong(Order::amount).sum();
                    case MOVE_DATE -> Table.FIRST_DAY.plusDays(30L * all.size());
                    case OVERWRITE -> all.get(all.size() - 1).id();
                    default -> table.oldRows() - all.size();
                }));
        return values;
    }

    List<Output> read() {
        List<Output> outputs = new ArrayList<>();
        String partition = form.store() == Store.TOPIC ? form.target() + "-0" : Output.SINK;
        contents().forEach(content -> outputs.add(new Output(content, partition, outputs.size(), -1)));
        return outputs;
    }

    private Stream<Content> contents() {
        return switch (form.work()) {
            case ADD, MOVE_DATE -> ofCustomers(row -> row.get(form.names().column()));
            case RUNNING_BALANCE ->
                ofCustomers(row -> row.get(form.names().column()))
                        .sorted(Comparator.comparingLong(row -> Long.parseLong(row.value())));
            case OVERWRITE -> ofCustomers(row -> row.get("order_id"));
            case DELETE -> Stream.of(new Content(-1, "", VOUCHERS, Long.toString(backend.stores.oldRows(table))));
            default -> rows().stream().flatMap(this::ofOrders);
        };
    }

    private Stream<Content> ofCustomers(Function<Map<String, String>, String> value) {
        return rows().stream().map(row -> new Content(-1, "", row.get("customer"), value.apply(row)));
    }

    private Stream<Content> ofOrders(Map<String, String> row) {
        return Stream.of(row.getOrDefault(Rows.LIST, row.get("order_id")).split(","))
                .map(id -> new Content(
                        backend.reader.numberOf(id),
                        form.store() == Store.TOPIC ? form.target() : "",
                        "",
                        row.getOrDefault("amount", "")));
    }

    private List<Map<String, String>> rows() {
        return switch (form.store()) {
            case SQL, REDIS -> backend.stores.rows(table);
            case TOPIC -> backend.stores.messages(form.target());
            case HTTP -> backend.stores.charges();
        };
    }
}
