package io.tidemark.internal.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KnownNamesTest {
    @Test
    void findsTheNearestWhateverItsCaseAndSeparators() {
        List<String> names = List.of("orders", "order.placed", "payments");

        assertThat(KnownNames.nearest(names, "oders")).isEqualTo("orders");
        assertThat(KnownNames.nearest(names, "Order_Placed")).isEqualTo("order.placed");
        assertThat(KnownNames.nearest(names, "shipments")).isNull();
    }

    @Test
    void findsNothingNearToAShortName() {
        assertThat(KnownNames.nearest(List.of("b", "xy"), "a")).isNull();
        assertThat(KnownNames.nearest(List.of("b", "xy"), "")).isNull();
    }

    @Test
    void showsTwentyAndCountsTheRest() {
        List<String> names =
                IntStream.range(10, 35).mapToObj(number -> "t" + number).toList();

        assertThat(new KnownNames("topics", names).insteadOf("orders")).endsWith("t29] and 5 more.");
        assertThat(new KnownNames("topics", List.of()).insteadOf("orders")).isEqualTo("There are no topics.");
    }
}
