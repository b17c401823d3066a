package io.tidemark.chaos.internal.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestFramesTest {
    @ParameterizedTest
    @CsvSource({
        "java.net.Socket$SocketOutputStream, write, OTHER_SERVICE",
        "org.h2.jdbc.JdbcPreparedStatement, executeUpdate, SQL",
        "org.postgresql.jdbc.PgConnection, commit, SQL",
        "java.net.Socket$SocketInputStream, read, OTHER_SERVICE",
        "org.apache.kafka.clients.consumer.KafkaConsumer, commitSync, CONSUMER",
        "com.zaxxer.hikari.pool.HikariPool, getConnection,",
        "java.util.concurrent.ThreadPoolExecutor, execute,"
    })
    void theSenderOfARequestIsRecognizedBeforeItReadsTheAnswer(String type, String method, CodeLines.Client client) {
        assertThat(CodeLines.Client.in(List.of(new StackTraceElement(type, method, null, -1))))
                .isEqualTo(Optional.ofNullable(client));
    }
}
