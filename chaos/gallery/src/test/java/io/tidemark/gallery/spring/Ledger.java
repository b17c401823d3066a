package io.tidemark.gallery.spring;

import java.util.List;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.Transactional;

/** Books orders. A method throws {@link DuplicateKeyException}, and books nothing, if it has seen a message before. */
@Repository
public class Ledger {
    private final JdbcTemplate jdbc;

    Ledger(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    public void book(String messageId, String order) throws DuplicateKeyException {
        jdbc.update("insert into seen(id) values (?)", messageId);
        jdbc.update("insert into ledger(id) values (?)", order);
    }

    @Transactional
    public void bookAll(List<String> orders) throws DuplicateKeyException {
        orders.forEach(order -> book(order, order));
    }
}
