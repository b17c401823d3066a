package io.tidemark.chaos.generated;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The tables of an application in Redis. A row with a key is a string of JSON, rows without one are a list, balances are a hash,
 * and vouchers are a set.
 */
final class RedisDatabase implements RealDatabase {
    private static final int ROWS_IN_A_COMMAND = 1_000;

    private final URI address;
    private Jedis connection;

    private enum Shape {
        STRINGS,
        LIST,
        HASH,
        SET
    }

    public RedisDatabase(URI address) {
        this.address = address;
    }

    private static Shape shapeOf(Table table) {
        if (table.key().isEmpty()) {
            return Shape.LIST;
        }
        if (table.key().equals("code")) {
            return Shape.SET;
        }
        return !table.initial().isEmpty() && table.columns().containsValue(Table.Type.NUMBER)
                ? Shape.HASH
                : Shape.STRINGS;
    }

    private static String keyOf(Table table, String key) {
        return table.name() + ":" + key;
    }

    private static String amountOf(Table table) {
        return List.copyOf(table.columns().keySet()).get(1);
    }

    @Override
    public void create(Collection<Table> tables) {
        attempt(Jedis::flushDB);
        for (Table table : tables) {
            List<Map<String, String>> rows = Stream.concat(
                            table.initial().stream(),
                            IntStream.range(0, table.oldRows()).mapToObj(table::oldRow))
                    .toList();
            for (int from = 0; from < rows.size(); from += ROWS_IN_A_COMMAND) {
                load(table, rows.subList(from, Math.min(rows.size(), from + ROWS_IN_A_COMMAND)));
            }
        }
    }

    private void load(Table table, List<Map<String, String>> rows) {
        String name = table.name();
        this.<Object>attempt(redis -> switch (shapeOf(table)) {
            case STRINGS ->
                redis.mset(rows.stream()
                        .flatMap(row -> Stream.of(keyOf(table, row.get(table.key())), Rows.json(row)))
                        .toArray(String[]::new));
            case LIST -> redis.rpush(name, rows.stream().map(Rows::json).toArray(String[]::new));
            case HASH ->
                redis.hset(
                        name,
                        rows.stream()
                                .collect(Collectors.toMap(
                                        row -> row.get(table.key()), row -> row.get(amountOf(table)))));
            case SET ->
                redis.sadd(name, rows.stream().map(row -> row.get(table.key())).toArray(String[]::new));
        });
    }

    @Override
    public Optional<Map<String, String>> find(Table table, String key) {
        String json = attempt(redis -> redis.get(keyOf(table, key)));
        return Optional.ofNullable(json).map(Rows::parse);
    }

    @Override
    public long greatest(Table table, String column, String customer) {
        throw new UnsupportedOperationException("Only applications with SQL have a running balance");
    }

    @Override
    public List<Map<String, String>> rows(Table table) {
        Stream<Map<String, String>> rows = attempt(redis -> switch (shapeOf(table)) {
            case STRINGS ->
                redis.keys(keyOf(table, "*")).stream()
                        .filter(key -> !key.contains(Table.OLD))
                        .map(redis::get)
                        .toList()
                        .stream()
                        .map(Rows::parse);
            case LIST ->
                redis.lrange(table.name(), table.oldRows(), -1).stream().map(Rows::parse);
            case HASH ->
                redis.hgetAll(table.name()).entrySet().stream()
                        .map(entry -> Rows.of(table.key(), entry.getKey(), amountOf(table), entry.getValue()));
            case SET -> Stream.<Map<String, String>>empty();
        });
        return rows.filter(row -> !row.get(table.firstColumn()).startsWith(Table.OLD))
                .toList();
    }

    @Override
    public long oldRows(Table table) {
        return shapeOf(table) == Shape.SET ? attempt(redis -> redis.scard(table.name())) : table.oldRows();
    }

    @Override
    public void write(List<Change> changes) {
        List<Object> answers = attempt(redis -> {
            Transaction transaction = redis.multi();
            changes.forEach(change -> queue(transaction, change));
            return transaction.exec();
        });
        if (answers == null || answers.stream().anyMatch(JedisDataException.class::isInstance)) {
            throw new Failure(true, "Redis has answered " + answers);
        }
    }

    private static void queue(Transaction transaction, Change change) {
        Table table = change.table();
        switch (change.verb()) {
            case INSERT -> {
                if (table.key().isEmpty()) {
                    transaction.rpush(table.name(), Rows.json(change.row()));
                } else {
                    transaction.setnx(keyOf(table, change.key()), Rows.json(change.row()));
                }
            }
            case UPSERT -> transaction.set(keyOf(table, change.key()), Rows.json(change.row()));
            case ADD ->
                transaction.hincrBy(
                        table.name(), change.key(), Long.parseLong(change.row().get(change.column())));
            case DELETE -> transaction.spop(table.name());
            case REMOVE -> throw new UnsupportedOperationException("No application deletes a row of Redis by its key");
        }
    }

    private <T> T attempt(Function<Jedis, T> command) {
        try {
            if (connection == null) {
                connection = new Jedis(address, (int) TimeUnit.MINUTES.toMillis(1));
            }
            return command.apply(connection);
        } catch (JedisException e) {
            close();
            throw new Failure(e instanceof JedisDataException, e);
        }
    }

    @Override
    public void close() {
        Jedis open = connection;
        connection = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (JedisException e) {
            // A connection that the proxy has cut cannot be closed in order.
        }
    }
}
