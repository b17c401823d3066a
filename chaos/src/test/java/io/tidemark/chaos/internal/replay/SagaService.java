package io.tidemark.chaos.internal.replay;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;

/** Leads an order through its states, and publishes a command for each but the last. It begins again after an error. */
final class SagaService implements AutoCloseable {
    static final String SCHEMA = "create table saga(id varchar primary key, state varchar, steps int);"
            + " create table outbox(id identity primary key, command varchar, sent boolean default false)";
    private static final List<String> STATES = List.of("new", "paid", "shipped");

    private final Form form;
    private final String url;
    private final Producer<String, String> producer;
    private final Thread thread;
    private volatile boolean isClosed;

    /**
     * @param commands the topic that it writes. It reads {@code events} and {@code shipments}
     * @param checksState false if it counts a repeated reply again
     * @param answersItself true if it has a stub of the bank, as the context of a test can
     */
    record Form(String commands, boolean hasOutbox, boolean checksState, boolean answersItself) {}

    SagaService(Form form, String servers, String url, BooleanSupplier isRelayDue) {
        this.form = form;
        this.url = url;
        producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer());
        thread = new Thread(
                () -> {
                    while (!isClosed) {
                        try {
                            run(servers, isRelayDue);
                        } catch (Exception e) {
                            LoggerFactory.getLogger(SagaService.class).debug("The work has failed", e);
                        }
                    }
                },
                "saga");
        thread.start();
    }

    /** Publishes before it commits. */
    void create() throws Exception {
        try (Connection db = DriverManager.getConnection(url)) {
            db.setAutoCommit(false);
            sql(db, "insert into saga values ('order', 'new', 0)");
            publish(db, "after new");
            db.commit();
        }
    }

    /** A test sends with the producer of its application. */
    void send(String topic, String value) throws Exception {
        producer.send(new ProducerRecord<>(topic, "order", value)).get();
    }

    private void run(String servers, BooleanSupplier isRelayDue) throws Exception {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                servers,
                "group.id",
                "saga",
                "auto.offset.reset",
                "earliest",
                "heartbeat.interval.ms",
                200,
                "enable.auto.commit",
                false);
        try (Connection db = DriverManager.getConnection(url);
                var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            db.setAutoCommit(false);
            consumer.subscribe(List.of("events", "shipments"));
            while (!isClosed) {
                var polled = consumer.poll(Duration.ofMillis(50));
                for (ConsumerRecord<String, String> event : polled) {
                    on(db, event.value());
                }
                if (!polled.isEmpty()) {
                    consumer.commitSync();
                }
                if (form.hasOutbox() && isRelayDue.getAsBoolean()) {
                    relay(db);
                }
            }
        }
    }

    private void on(Connection db, String event) throws Exception {
        if (form.answersItself() && event.equals("after new")) {
            send("events", "paid");
        }
        int step = STATES.indexOf(event);
        if (step > 0) {
            List<String> state = sql(db, "select state from saga for update");
            if (!form.checksState() || state.contains(STATES.get(step - 1))) {
                sql(db, "update saga set state = ?, steps = steps + 1", event);
                if (step < STATES.size() - 1) {
                    publish(db, "after " + event);
                }
            }
            db.commit();
        }
    }

    private void publish(Connection db, String command) throws Exception {
        if (form.hasOutbox()) {
            sql(db, "insert into outbox(command) values (?)", command);
        } else {
            send(form.commands(), command);
        }
    }

    private void relay(Connection db) throws Exception {
        for (String command : sql(db, "select command from outbox where not sent order by id")) {
            send(form.commands(), command);
            sql(db, "update outbox set sent = true where command = ?", command);
            db.commit();
        }
    }

    /** Returns the first column of the result. */
    static List<String> sql(Connection db, String sql, String... values) throws SQLException {
        try (PreparedStatement statement = db.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setString(index + 1, values[index]);
            }
            List<String> column = new ArrayList<>();
            if (statement.execute()) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        }
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        producer.close(Duration.ZERO);
        thread.join();
    }
}
