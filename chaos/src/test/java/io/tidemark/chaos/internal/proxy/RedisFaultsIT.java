package io.tidemark.chaos.internal.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

@ParameterizedClass
@ValueSource(ints = {2, 3})
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@NeedsServers
class RedisFaultsIT {
    private final String key = UUID.randomUUID().toString();
    private final ProxiedService proxy = new ProxiedService();
    private final Jedis direct;
    private final Jedis client;

    RedisFaultsIT(int version) {
        URI url = URI.create(Servers.variable("TIDEMARK_REDIS_URL"));
        int port = proxy.addressOf(url.getHost(), url.getPort()).getPort();
        direct = new Jedis(url, 60_000);
        client = new Jedis(
                URI.create("redis://" + url.getUserInfo() + "@127.0.0.1:" + port + "?protocol=" + version), 60_000);
    }

    @AfterEach
    void close() {
        try (proxy;
                direct) {
            client.close();
        }
    }

    @Test
    void failsOneCommandOfAPipeline() {
        client.ping();
        proxy.fail("SET");
        Pipeline pipeline = client.pipelined();
        pipeline.hincrBy(key, "a", 1);
        pipeline.set(key, "secret\r\n".repeat(100_000));
        pipeline.hgetAll(key);
        List<Object> answers = pipeline.syncAndReturnAll();

        assertThat(answers).startsWith(1L).endsWith(Map.of("a", "1"));
        assertThat(answers.get(1))
                .isInstanceOf(JedisDataException.class)
                .asString()
                .contains("LOADING");
        assertThat(proxy.names()).containsExactly("HINCRBY ?", "SET ?", "HGETALL ?");
        assertThat(proxy.requests()).extracting(Exchange::isChange).containsExactly(true, true, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INCRBY", "COMMIT"})
    void errorDiscardsTheWholeTransaction(String failed) {
        proxy.fail(failed);
        Transaction transaction = client.multi();
        transaction.incr(key);
        transaction.incrBy(key, 10);

        assertThatThrownBy(transaction::exec).hasMessageStartingWith("EXECABORT");
        assertThat(client.incr(key)).isOne();
    }

    @Test
    void answerToAnEarlierCommandIsNotTakenForALaterOne() {
        proxy.loseAnswers("INCR");
        Pipeline pipeline = client.pipelined();
        pipeline.get(key);
        pipeline.blpop(0.1, key);
        pipeline.incr(key);

        assertThatThrownBy(pipeline::sync).isInstanceOf(JedisConnectionException.class);
        assertThat(direct.get(key)).isEqualTo("1");
    }

    @Test
    void deliversToASubscriber() {
        List<String> messages = new ArrayList<>();
        client.subscribe(
                new JedisPubSub() {
                    @Override
                    public void onSubscribe(String channel, int count) {
                        direct.publish(channel, "news");
                    }

                    @Override
                    public void onMessage(String channel, String message) {
                        messages.add(message);
                        unsubscribe();
                    }
                },
                key);

        assertThat(messages).containsExactly("news");
        assertThat(proxy.requests()).noneMatch(Exchange::canFail);
    }
}
