package io.tidemark.gallery.plain;

/** An application that writes many rows for one order. */
public final class Batches {
    private Batches() {}

    /** Books each new order in this many rows, each with a generated key. */
    public static Worker.Loop rowsForEachOrder(int rows) {
        return worker -> {
            Sql sql = worker.sql();
            worker.eachOrder(worker.consumer(), order -> {
                if (Books.markIfNew(sql, order.value())) {
                    sql.update("insert into ledger(id) select 'part-' || x from system_range(1, ?)", rows);
                }
                sql.commit();
            });
        };
    }
}
