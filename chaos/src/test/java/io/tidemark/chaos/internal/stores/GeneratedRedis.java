package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;

/** A shop in Redis, with a random choice of types, expiries, scripts and rights. */
final class GeneratedRedis implements GeneratedStore {
    private static final int DATABASE = 13;
    private static final String SHORT_LIVED = "quota";
    private static final List<String> COMMANDS = List.of(
            "RPUSH orders #",
            "SADD paid #",
            "ZINCRBY ranks 1 #",
            "HSET order:# state paid",
            "XADD events * order #",
            "SETEX token:% 90000 #",
            "EXPIRE session 80000",
            "PERSIST lease",
            "DEL draft:#",
            "RPOPLPUSH queue done",
            "MSET a:# 1 b:# 2",
            "PFADD visitors #",
            "EXISTS " + SHORT_LIVED);

    private final URI url = URI.create(Servers.variable("TIDEMARK_REDIS_URL"));
    private final Jedis admin = new Jedis(url, 60_000);
    private final String user = "undo" + UUID.randomUUID();
    private final List<String> commands;
    private final Style style;
    private final String denied;
    private final String ofOther;
    private final boolean marksKeys;
    private final List<String> marked = new ArrayList<>();
    private boolean isMeddling;
    private int writesOfOther;

    private enum Style {
        PLAIN,
        TRANSACTION,
        SCRIPT
    }

    /** @param rare chooses the rare situations */
    GeneratedRedis(Random random, Random rare) {
        marksKeys = rare.nextInt(6) == 0;
        commands = COMMANDS.stream().filter(any -> random.nextBoolean()).toList();
        style = Style.values()[random.nextInt(3)];
        denied = random.nextInt(8) == 0 ? List.of("restore", "info", "watch").get(random.nextInt(3)) : "flushall";
        ofOther = random.nextBoolean() ? "seen:" : "memo:";
        admin.select(DATABASE);
        admin.aclSetUser(user, "on", ">" + user, "~*", "+@all", "-" + denied);
        admin.mset("balance", "0", "draft:1", "a", "draft:9", "b");
        admin.rpush("queue", "a", "b", "c", "d");
        admin.setex("session", 70_000, "1");
        admin.setex("lease", 70_000, "1");
        // Without the rights for an undo, nothing can give a key its time back.
        admin.psetex(SHORT_LIVED, hasObstacle() ? 70_000_000 : 10 + random.nextInt(500), "1");
    }

    @Override
    public void addTo(SavedStores stores, BooleanSupplier breaks) {
        stores.addRedis(
                "store", new InetSocketAddress(url.getHost(), url.getPort()), new RedisLogin(user, user, DATABASE));
    }

    @Override
    public int process(Route route, boolean avoidsTls, boolean isAfterFault, Runnable betweenRequests) {
        InetSocketAddress address = route.apply(url.getHost(), url.getPort());
        try (Jedis client = new Jedis(
                new HostAndPort(address.getHostString(), address.getPort()),
                DefaultJedisClientConfig.builder()
                        .user(user)
                        .password(user)
                        .database(DATABASE)
                        .timeoutMillis(60_000)
                        .build())) {
            for (int order = 1; order <= 3; order++) {
                if (isAfterFault) {
                    client.incr("failures:" + order);
                }
                if (!client.exists("seen:" + order)) {
                    pay(client, order, betweenRequests);
                    if (isMeddling) {
                        admin.set("seen:" + order, "exported");
                        marked.add("seen:" + order);
                    }
                }
            }
            return Integer.parseInt(client.get("balance"));
        }
    }

    private void pay(Jedis client, int order, Runnable betweenRequests) {
        List<String> all = new ArrayList<>(List.of("SET seen:# 1", "INCRBY balance 30"));
        all.addAll(commands);
        if (style == Style.TRANSACTION) {
            all.add(0, "MULTI");
            all.add("EXEC");
        }
        for (String command : all) {
            String[] words = command.replace("#", "" + order)
                    .replace("%", UUID.randomUUID().toString())
                    .split(" ", -1);
            if (style == Style.SCRIPT) {
                client.eval("return redis.call(unpack(ARGV))", 0, words);
            } else {
                client.sendCommand(Command.valueOf(words[0]), Arrays.copyOfRange(words, 1, words.length));
            }
            betweenRequests.run();
        }
    }

    @Override
    public List<String> writeAsOther(String gone, String added) {
        String key = admin.keys(ofOther + "other*").stream()
                .filter(one -> admin.get(one).equals(gone))
                .findFirst()
                .orElse(ofOther + "other" + ++writesOfOther);
        if (added.isEmpty()) {
            admin.del(key);
            return List.of();
        }
        admin.set(key, added);
        return List.of(added);
    }

    @Override
    public boolean beginMeddling() {
        isMeddling = marksKeys;
        return isMeddling;
    }

    @Override
    public boolean assertMarksStay() {
        assertThat(marked).allSatisfy(key -> assertThat(admin.get(key)).isEqualTo("exported"));
        return !marked.isEmpty();
    }

    @Override
    public List<String> rowsOfOther() {
        return admin.keys(ofOther + "other*").stream().map(admin::get).toList();
    }

    @Override
    public Duration shortLife() {
        return Duration.ofMillis(Math.max(0, admin.pttl(SHORT_LIVED)));
    }

    @Override
    public boolean mayReachOther() {
        return style == Style.SCRIPT;
    }

    @Override
    public boolean hasObstacle() {
        return denied.matches("restore|watch");
    }

    @Override
    public boolean maySetSequences() {
        return true;
    }

    @Override
    public List<String> dump() {
        return admin.keys("*").stream()
                .filter(key -> !key.equals(SHORT_LIVED))
                .map(key -> key + " " + admin.pexpireTime(key) + " " + new String(admin.dump(key), ISO_8859_1))
                .toList();
    }

    @Override
    public String toString() {
        return style + " " + commands + " without " + denied + (marksKeys ? ", with marked keys" : "");
    }

    @Override
    public void close() {
        admin.flushDB();
        admin.aclDelUser(user);
        admin.close();
    }
}
