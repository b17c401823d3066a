package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BulkItemsTest {
    /** A semicolon stands for the end of a line, and A and B for the numbers of two inputs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{"id":A},{"id":B}]                                  | [[{"id":A}], [{"id":B}]]
            {"count":2,"in":{"ids":[A,B]}}                       | [{"count":2,"in":{"ids":[A]}}, {"count":2,"in":{"ids":[B]}}]
            {"index":{"_id":A}};{"sum":3};{"delete":{"_id":B}};  | [{"index":{"_id":A},"document":{"sum":3}}, {"delete":{"_id":B}}]
            {"id":A};{"id":B}                                    | [{"id":A}, {"id":B}]
            {"id":A,"lines":[{"of":A},{"of":A}]}                 | []
            [{"id":A},{"op":"test"}]                             | []
            {"id":A};{"id":                                      | []
            id=A                                                 | []
            """)
    void splitsOnlyWhatHasItems(String body, String items) {
        assertThat(new BulkItems(number -> true).of(filled(body))).hasToString(filled(items));
    }

    private static String filled(String text) {
        return text.replace("A", "126000").replace("B", "126001").replace(";", "\r\n");
    }
}
