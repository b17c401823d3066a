package io.tidemark.chaos.internal.replay.comparison;

import static io.tidemark.chaos.internal.replay.comparison.Runs.findings;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpResourcesTest {
    @ParameterizedTest
    @CsvSource({"/stock?sku=a;body=5, /stock?sku=b;body=5", "/stock?user=anna&n=5, /stock?user=bob&n=5"})
    void queryMayNameTheResource(String first, String second) {
        assertThat(findings(run -> puts(first, second), puts(first, second, first)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/orders/7?status=%s",
                "/orders/7?status=%s;body=x",
                "/orders/anna?status=%s;body=x",
                "/orders?id=7&status=%s",
                "/orders?id=7&status=%s;body={}",
                "/orders?id=anna&status=%s;body=x",
                "/orders?id=7;body=%s"
            })
    void staleStateIsFound(String form) {
        String paid = form.formatted("PAID");
        String shipped = form.formatted("SHIPPED");

        assertThat(findings(run -> puts(paid, shipped), puts(paid, shipped, paid)))
                .anyMatch(one -> one.startsWith("CHANGED") && one.endsWith("undoes it"));
    }

    @Test
    void ignoredHeaderDoesNotTellRepeatsApart() {
        String put = "/stock?sku=a;body=5;header.x-attempt=";

        assertThat(findings(run -> puts(put + 1), puts(put + 1, put + 2), "PUT /stock.header.X-Attempt"))
                .isEmpty();
        assertThat(findings(run -> puts(put + 1), puts(put + 1, put + 2))).isNotEmpty();
    }

    /** Each request is a target, followed by further fields. */
    private static Outcome puts(String... requests) {
        return Outcome.of(
                List.of(),
                Stream.of(requests)
                        .map(text -> new Outcome.Request(
                                "shop",
                                "PUT " + text.substring(0, text.indexOf('?')).replace("7", "?"),
                                "PUT",
                                HttpResources.pathOf(text.split(";", 2)[0], Set.of("anna", "bob")),
                                "",
                                200,
                                Runs.fields("path=" + text.replaceAll("[?&]", ";query."))))
                        .toList());
    }

    @Test
    void queryNamesWhatIsDeletedFromACollection() {
        assertThat(Stream.of("x", "y")
                        .map(sku -> new Outcome.Request(
                                "shop",
                                "DELETE /carts/?/items",
                                "DELETE",
                                "/carts/7/items",
                                "",
                                200,
                                Runs.fields("query.sku=" + sku)))
                        .map(HttpResources::of))
                .doesNotHaveDuplicates();
    }
}
