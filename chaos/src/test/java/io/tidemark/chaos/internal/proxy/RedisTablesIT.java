package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import io.tidemark.chaos.internal.proxy.redis.RedisReader;
import io.tidemark.chaos.internal.proxy.redis.ScannedKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NeedsServers
class RedisTablesIT {
    /** No other test uses it. */
    private static final int DATABASE = 9;

    private final URI url = URI.create(Servers.variable("TIDEMARK_REDIS_URL"));
    private final InetSocketAddress server = new InetSocketAddress(url.getHost(), url.getPort());
    private final RedisLogin login = new RedisLogin("default", url.getUserInfo().split(":", 2)[1], DATABASE);
    private final Jedis direct = new Jedis(URI.create(url + "/" + DATABASE), 60_000);
    private final RedisReader reader = new RedisReader(server, login);

    @AfterEach
    void close() throws IOException {
        try (reader;
                direct) {
            direct.flushDB();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void requestTellsTheLoginThatTheServerHasAccepted(int version) {
        try (ProxiedService proxy = new ProxiedService()) {
            int port = proxy.addressOf(url.getHost(), url.getPort()).getPort();
            String proxied = "redis://" + url.getUserInfo() + "@127.0.0.1:" + port + "/" + DATABASE;
            try (Jedis client = new Jedis(URI.create(proxied + "?protocol=" + version), 60_000)) {
                assertThatThrownBy(() -> client.select(9_999)).isInstanceOf(JedisDataException.class);
                assertThatThrownBy(() -> client.auth("wrong")).isInstanceOf(JedisDataException.class);
                client.incr("a");
            }

            assertThat(proxy.requests())
                    .singleElement()
                    .returns(login, Exchange::redisLogin)
                    .returns(server, Exchange::serviceAddress);
            assertThat(login.toString()).doesNotContain(login.password());
        }
    }

    @Test
    void eachTypeOfKeyGivesRows() throws IOException {
        String lock = "lock:" + UUID.randomUUID();
        direct.mset("balance:c1", "5", "balance:c22", "-1.5");
        direct.setex(lock, 600, "ä");
        direct.hset("user:1", Map.of("name", "ann", "age", "7"));
        direct.rpush("queue", "b", "a", "b");
        direct.sadd("seen", "y", "x");
        direct.zadd("ranks", 2.5, "ann");
        direct.xadd("events", new StreamEntryID(1, 2), Map.of("note", "\""));

        ScannedKeys found = ScannedKeys.by(reader);
        assertThat(found.rows)
                .map(List::toString)
                .containsExactlyInAnyOrder(
                        "[balance:c1, , 5]",
                        "[balance:c22, , -1.5]",
                        "[" + lock + ", , ä]",
                        "[user:1, age, 7]",
                        "[user:1, name, ann]",
                        "[queue, , b]",
                        "[queue, , a]",
                        "[queue, , b]",
                        "[seen, x, ]",
                        "[seen, y, ]",
                        "[ranks, ann, 2.5]",
                        "[events, 1-2, {\"note\":\"\\\"\"}]");
        assertThat(found.gaps).isEmpty();
    }

    @Test
    void longKeysAreReadInPages() throws IOException {
        direct.eval(
                "for i = 1, 2500 do redis.call('rpush', 'l', i) redis.call('sadd', 's', 'm' .. i)"
                        + " redis.call('hset', 'h', i, i) redis.call('zadd', 'z', i, i) redis.call('xadd', 'x', '*', 'n', i) end");

        assertThat(ScannedKeys.by(reader).rows).hasSize(5 * 2_500).doesNotHaveDuplicates();
    }

    @Test
    void keyThatExceedsABoundIsAGap() throws IOException {
        direct.mset("file1", "x".repeat(2_000_000), "file2", "x");
        direct.hset("files", "one", "x".repeat(40_000_000));

        ScannedKeys found = ScannedKeys.by(reader);
        assertThat(found.rows).containsExactly(List.of("file2", "", "x"));
        assertThat(found.gaps).containsExactlyInAnyOrder("file1: one is too large", "files: one is too large");
    }

    @Test
    void needsOnlyTheRightToReadAndReportsKeysWithoutIt() throws IOException {
        direct.aclSetUser("auditor", "on", ">sesame", "+@read", "+select", "~open*");
        direct.mset("open", "1", "closed", "2");
        try (RedisReader limited = new RedisReader(server, new RedisLogin("auditor", "sesame", DATABASE))) {
            ScannedKeys found = ScannedKeys.by(limited);
            assertThat(found.rows).containsExactly(List.of("open", "", "1"));
            assertThat(found.gaps).singleElement().asString().contains("closed", "NOPERM");
        }
    }

    @Test
    void refusedLoginIsAnErrorWithoutThePassword() throws IOException {
        try (RedisReader refused = new RedisReader(server, new RedisLogin("", "hunter2", 0))) {
            assertThatThrownBy(refused::size).hasMessageContaining("WRONGPASS").hasMessageNotContaining("hunter2");
        }
    }
}
