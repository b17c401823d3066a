package io.tidemark.gallery.spring;

import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;

/** Sets the price of an existing product. It only logs an error of its database, and so loses the update. */
@EnableAutoConfiguration
public class PriceApplication {
    private final JdbcTemplate jdbc;

    PriceApplication(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @KafkaListener(topics = "orders", groupId = "shop")
    void setPrice(String json) {
        Map<String, Object> change = JsonParserFactory.getJsonParser().parseMap(json);
        try {
            jdbc.update("update product set price = ? where code = ?", change.get("amount"), change.get("id"));
        } catch (DataAccessException e) {
            LoggerFactory.getLogger(PriceApplication.class).warn("The price of {} is not set", change.get("id"), e);
        }
    }
}
