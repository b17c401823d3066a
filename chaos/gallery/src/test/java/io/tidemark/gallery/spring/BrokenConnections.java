package io.tidemark.gallery.spring;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;

/**
 * Lets HikariCP evict a broken connection to the H2 server, whose SQL states it does not know. Otherwise an application that retries
 * within 500 ms gets that connection again and again, because the pool checks only those that have been idle for longer.
 */
public final class BrokenConnections implements SQLExceptionOverride {
    @java.lang.Override
    public Override adjudicate(SQLException failure) {
        return failure instanceof SQLNonTransientConnectionException ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
    }
}
