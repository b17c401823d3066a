package io.tidemark.chaos.generated;

import java.util.List;
import java.util.Map;

/** What the stores of an application really hold. */
interface Truth {
    /** Returns the input, partition by partition. */
    List<Order> orders();

    /** Returns the rows of a table, without the old ones. */
    List<Map<String, String>> rows(Table table);

    long oldRows(Table table);

    /** Returns the committed records of a topic. */
    List<Map<String, String>> messages(String topic);

    /** Returns the charges that the HTTP service has made. It makes one for each idempotency key. */
    List<Map<String, String>> charges();

    List<String> archived();
}
