package io.tidemark.chaos.internal.proxy.service;

import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows the user and the database of one connection to Redis. A command counts at once, because a client may send the next one
 * before the answer, and is taken back if the server refuses it. Thread-safe.
 */
final class RedisLogins {
    /** Those of {@code HELLO 3 AUTH user password SETNAME name}. */
    static final int MOST_WORDS = 7;

    static final List<String> COMMANDS = List.of("AUTH", "HELLO", "SELECT", "RESET");

    private final AtomicReference<RedisLogin> user = new AtomicReference<>(RedisLogin.NONE);
    private final AtomicReference<RedisLogin> database = new AtomicReference<>(RedisLogin.NONE);

    RedisLogin current() {
        RedisLogin known = Objects.requireNonNull(user.get());
        RedisLogin selected = Objects.requireNonNull(database.get());
        return new RedisLogin(known.user(), known.password(), selected.database());
    }

    /** Returns what takes the command back. */
    Runnable onCommand(String command, List<String> arguments) {
        int count = arguments.size();
        if (command.equals("AUTH") && (count == 1 || count == 2)) {
            return set(user, new RedisLogin(count == 1 ? "" : arguments.get(0), arguments.get(count - 1), 0));
        } else if (command.equals("SELECT") && count == 1 && arguments.get(0).matches("\\d{1,9}")) {
            return set(database, new RedisLogin("", "", Integer.parseInt(arguments.get(0))));
        } else if (command.equals("RESET")) {
            Runnable ofUser = set(user, RedisLogin.NONE);
            Runnable ofDatabase = set(database, RedisLogin.NONE);
            return () -> List.of(ofUser, ofDatabase).forEach(Runnable::run);
        }
        for (int option = 1; command.equals("HELLO") && option + 2 < count; option += 2) {
            if (arguments.get(option).toUpperCase(Locale.ROOT).equals("AUTH")) {
                return set(user, new RedisLogin(arguments.get(option + 1), arguments.get(option + 2), 0));
            }
        }
        return () -> {};
    }

    private static Runnable set(AtomicReference<RedisLogin> part, RedisLogin next) {
        RedisLogin before = part.getAndSet(next);
        return () -> part.compareAndSet(next, before);
    }
}
