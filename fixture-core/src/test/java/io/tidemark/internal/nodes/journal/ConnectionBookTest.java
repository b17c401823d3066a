package io.tidemark.internal.nodes.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionBookTest {
    @Test
    void countThatMayLackClientsIsRefused() {
        ConnectionBook book = new ConnectionBook();
        for (int i = 0; i <= ConnectionBook.MOST_CLIENTS; i++) {
            book.onOpen(1, "shop-" + i);
        }

        assertThat(book.of("shop-0", List.of(1)).opened()).isOne();
        assertThatThrownBy(() -> book.of("shop-*", List.of(1))).hasMessageContaining("not all counted");
    }
}
