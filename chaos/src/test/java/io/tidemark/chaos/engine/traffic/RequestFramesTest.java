package io.tidemark.chaos.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestFramesTest {
    @ParameterizedTest
    @CsvSource({
        "java.net.Socket$SocketOutputStream, write, true",
        "org.h2.jdbc.JdbcPreparedStatement, executeUpdate, true",
        "org.postgresql.jdbc.PgConnection, commit, true",
        "java.net.Socket$SocketInputStream, read, true",
        "com.zaxxer.hikari.pool.HikariPool, getConnection, false",
        "java.util.concurrent.ThreadPoolExecutor, execute, false"
    })
    void theSenderOfARequestIsRecognizedBeforeItReadsTheAnswer(String type, String method, boolean isSender) {
        assertThat(CodeLines.isInRequest(new StackTraceElement(type, method, null, -1), false))
                .isEqualTo(isSender);
    }
}
