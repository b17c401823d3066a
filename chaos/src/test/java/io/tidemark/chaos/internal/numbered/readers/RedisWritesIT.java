package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Write;
import java.net.URI;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.params.SetParams;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NeedsServers
class RedisWritesIT {
    /** No other test uses it. */
    private static final int DATABASE = 10;

    private final URI url = URI.create(Servers.variable("TIDEMARK_REDIS_URL"));
    private final WatchedInstance instance = new WatchedInstance();
    private final Jedis direct = new Jedis(URI.create(url + "/" + DATABASE), 60_000);
    private final Jedis application = new Jedis(
            URI.create("redis://" + url.getUserInfo() + "@127.0.0.1:"
                    + instance.gateway
                            .addressOf("redis", url.getHost(), url.getPort())
                            .getPort() + "/" + DATABASE),
            60_000);

    @AfterEach
    void close() {
        try (instance;
                direct;
                application) {
            direct.flushDB();
        }
    }

    @Test
    void eachCommandAndPatternIsAWrite() {
        Transaction transaction = application.multi();
        transaction.mset("a:1", "x", "b:1", "y");
        transaction.exec();
        application.set("a:2", "x".repeat(400_000));
        application.get("c");

        assertThat(instance.places.writes())
                .extracting(Write::name)
                .containsExactlyInAnyOrder("MSET a:#", "MSET b:#", "SET a:#");
    }

    @Test
    void keysWithHexadecimalIdsAreOneTable() {
        direct.set("untouched", "1");
        application.set("bill:a1234567", "1");
        application.set("bill:9f3a7c01", "2");

        assertThat(instance.places.readFresh()).containsOnlyKeys("bill:#");
        assertThat(instance.place("bill:#").effects()).hasSize(2);

        assertThat(instance.write("SET").places()).containsExactly("bill:#");
    }

    @Test
    void lockThatIsGoneStillHasItsPlace() {
        application.set("lock:1", "me", SetParams.setParams().nx().px(60_000));
        application.expire("lock:1", 60);
        application.del("lock:1");

        assertThat(instance.places.writes()).extracting(Write::places).containsOnly(Set.of("lock:# (expiring)"));
        assertThat(instance.write("EXPIRE").is(Write.Fact.KEEPS_DATA)).isTrue();
        assertThat(instance.place("lock:# (expiring)").has(Place.Trait.EXPIRING))
                .isTrue();
    }

    @Test
    void scriptLeadsToTheKeysThatChange() {
        direct.set("untouched", "1");
        application.eval("return redis.call('incr', 'total')");
        instance.places.readFresh();
        application.eval("return redis.call('incr', 'total')");

        assertThat(instance.write("EVAL"))
                .returns(Set.of("total"), Write::places)
                .returns("", Write::unread);
    }

    @Test
    void oldKeysAreDigestsAndThoseOfOtherPatternsAreNotRead() {
        direct.eval(
                "for i = 1, 100000 do redis.call('set', 'cache:' .. i, i) end"
                        + " for i = 1, 30000 do redis.call('set', 'balance:' .. i, 2) end redis.call('set', 'seen:10206000', 1)");
        application.incr("balance:1");
        instance.places.readFresh();
        application.incr("balance:2");
        application.exists("seen:1");

        Place balances = instance.place("balance:#");
        assertThat(balances.effects()).hasSize(1);
        assertThat(balances.old().count()).isEqualTo(29_999);
        assertThat(balances.old().sums().get("value")).isEqualByComparingTo("59999");

        assertThat(instance.places.readFresh()).containsOnlyKeys("balance:#");
        assertThat(instance.places.firstFreeNumber(Rounds.ofSeed(0))).isEqualTo(10_269_000);
    }

    @Test
    void messagesAndKeysWithoutAPatternAreUnread() {
        application.publish("paid", "1");
        IntStream.range(0, 200)
                .forEach(n -> application.set("bill:" + (char) ('g' + n / 15) + (char) ('g' + n % 15), "1"));

        assertThat(instance.write("PUBLISH").unread()).contains("no key");
        assertThat(instance.write("SET").unread()).contains("patterns");
    }
}
