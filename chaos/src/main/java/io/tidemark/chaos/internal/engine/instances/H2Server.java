package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.run.RunScope;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves one embedded H2 database over TCP, with the application's own H2, so that the proxy can stand before it. Thread-safe. */
public final class H2Server implements RunScope.Part {
    /** A database without a name belongs to a single connection. */
    private static final Pattern EMBEDDED = Pattern.compile(
            "(?<driver>jdbc:(?:[\\w-]+:)*?h2:)(?!tcp:|ssl:|mem:(?:;|$))(?<database>[^;]+)(?<settings>.*)",
            Pattern.DOTALL);

    /** It makes a remote client reconnect, which an embedded one never does. */
    private static final Pattern AUTO_SERVER = Pattern.compile("(?i);AUTO_SERVER\\w*=[^;]*");

    private static final int NEEDS_ADMIN = 90_040;
    private static final Set<String> BROKEN_OR_CLOSED = Set.of("90067", "90098", "90121");
    private static final String HOST = "127.0.0.1";

    private final Object server;
    private final ServerSocket socket;
    private final Thread listener;
    /** The only name that the server accepts, so that no other program opens a database through it. */
    private final String key;

    private final Optional<Exception> hikariFailure;

    private H2Server(String database) {
        // By this ending Spring Boot recognizes an embedded database, for which alone it creates the schema.
        key = UUID.randomUUID() + (database.startsWith("mem:") ? ":h2:mem" : "");
        try {
            Class<?> type = Class.forName(
                    "org.h2.server.TcpServer", true, Thread.currentThread().getContextClassLoader());
            server = type.getConstructor().newInstance();
            type.getMethod("init", String[].class)
                    .invoke(server, (Object) new String[] {"-tcpDaemon", "-ifNotExists", "-key", key, database});
            // H2's own start() listens on all interfaces, unless a system property was set before H2 was loaded.
            Field ofSocket = type.getDeclaredField("serverSocket");
            Field ofPort = type.getDeclaredField("port");
            ofSocket.setAccessible(true);
            ofPort.setAccessible(true);
            socket = new ServerSocket(0, 0, InetAddress.getByName(HOST));
            ofSocket.set(server, socket);
            ofPort.set(server, socket.getLocalPort());
        } catch (ReflectiveOperationException | IOException e) {
            throw failure(e);
        }
        call("initManagementDb");
        hikariFailure = letHikariEvictBrokenConnections();
        // It inherits nothing, because it does not belong to the instance that happens to start first.
        listener = new Thread(null, () -> call("listen"), "tidemark-h2", 0, false);
        listener.setDaemon(true);
        listener.start();
    }

    /**
     * H2 reports a broken connection with SQL states of its own, so HikariCP would hand it out again and again. The application's
     * real database has no such flaw. The states stay known afterwards, because other runs may need them.
     *
     * @return why that has failed, although the application has HikariCP
     */
    @SuppressWarnings("unchecked")
    private static synchronized Optional<Exception> letHikariEvictBrokenConnections() {
        try {
            Field states = Class.forName(
                            "com.zaxxer.hikari.pool.ProxyConnection",
                            true,
                            Thread.currentThread().getContextClassLoader())
                    .getDeclaredField("ERROR_STATES");
            states.setAccessible(true);
            ((Set<String>) states.get(null)).addAll(BROKEN_OR_CLOSED);
            return Optional.empty();
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        } catch (ReflectiveOperationException | RuntimeException e) {
            return Optional.of(e);
        }
    }

    @Override
    public void report(Coverage coverage) {
        hikariFailure.ifPresent(
                failure -> coverage.suspect("this version of HikariCP cannot be taught to drop a broken connection to"
                        + " H2, so it may hand one out again. Test with the application's real database (" + failure
                        + ")"));
    }

    public static boolean isEmbedded(String url) {
        return EMBEDDED.matcher(url).matches();
    }

    /** Returns the URL at which an embedded database is served until the run ends. Any other URL stays as it is. */
    public static String serve(RunScope scope, String url) {
        Matcher parts = EMBEDDED.matcher(url);
        if (!parts.matches()) {
            return url;
        }
        String database = parts.group("database");
        H2Server served = scope.part(H2Server.class, database, () -> new H2Server(database));
        return parts.group("driver") + "tcp://" + HOST + ":" + served.socket.getLocalPort() + "/" + served.key
                + AUTO_SERVER.matcher(parts.group("settings")).replaceAll("");
    }

    /** Returns a URL with which a database in memory outlives its last connection, and so a kill. */
    public static String lasting(String url) {
        String kept = isEmbedded(url)
                        && url.contains(":h2:mem:")
                        && !url.toUpperCase(Locale.ROOT).contains(";DB_CLOSE_DELAY=")
                ? url + ";DB_CLOSE_DELAY=-1"
                : url;
        return kept.equals(url) || isRefused(kept) ? url : kept;
    }

    /** H2 lets only an administrator set the delay. For another user the database exists already, and its owner keeps it open. */
    private static boolean isRefused(String url) {
        if (!url.toUpperCase(Locale.ROOT).contains(";USER=")) {
            return false;
        }
        try {
            DriverManager.getConnection(url + ";IFEXISTS=TRUE").close();
            return false;
        } catch (SQLException e) {
            return e.getErrorCode() == NEEDS_ADMIN;
        }
    }

    private void call(String name) {
        try {
            Method method = server.getClass().getDeclaredMethod(name);
            method.setAccessible(true);
            method.invoke(server);
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    private static IllegalStateException failure(Exception cause) {
        return new IllegalStateException(
                "Cannot serve the embedded H2 database over TCP. Put H2 2.x on the class path of the test,"
                        + " or start H2's TCP server yourself and give the application its URL",
                cause);
    }

    @Override
    public void close() throws InterruptedException {
        call("stop");
        listener.join();
    }
}
