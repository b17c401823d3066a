package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.requests.ClientFault;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/** Tests verdicts on a client that sends several requests before it reads an answer. */
@Timeout(300)
@NeedsServers
class RedisVerdictsIT extends Bookshop {
    private final URI server = URI.create(Servers.variable("TIDEMARK_REDIS_URL") + "/1");

    @ParameterizedTest
    @CsvSource({"true, HOLDS", "false, BROKEN"})
    void markAndBookingMustBeOneTransaction(boolean isAtomic, Conclusion expected) throws Exception {
        try (Jedis reader = new Jedis(server)) {
            reader.del("seen", "ledger");
            test.toSink(() -> reader.lrange("ledger", 0, -1))
                    .stopAtFirstFinding()
                    .allowing("writes to COMMIT, RPUSH ?, SADD ? at redis")
                    .only(ClientFault.SERVICE_ERROR, ClientFault.LOSE_SERVICE_ANSWER);

            ExactlyOnceVerdict verdict = test.pipeline(1, booking(isAtomic)).verdict();

            assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, HOLDS", "false, BROKEN"})
    @Tag("long")
    void findsTheKeysWithoutADescription(boolean isAtomic, Conclusion expected) throws Exception {
        ExactlyOnceVerdict verdict = test.only(ClientFault.LOSE_SERVICE_ANSWER)
                .pipeline(1, booking(isAtomic))
                .verdict();

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(expected);
        assertThat(verdict.report()).contains("12 rows for 12 inputs");
    }

    private Pipeline.Factory booking(boolean isAtomic) {
        return instance -> {
            int port = instance.addressOf("redis", server.getHost(), server.getPort())
                    .getPort();
            URI routed = URI.create(server.toString().replace(":" + server.getPort() + "/", ":" + port + "/"));
            return handling((order, database, producer) -> book(routed, order.value(), isAtomic))
                    .create(instance);
        };
    }

    private static void book(URI routed, String order, boolean isAtomic) {
        try (Jedis redis = new Jedis(routed)) {
            if (isAtomic && !redis.sismember("seen", order)) {
                Transaction both = redis.multi();
                both.sadd("seen", order);
                both.rpush("ledger", order);
                both.exec();
            } else if (!isAtomic && redis.sadd("seen", order) == 1) {
                redis.rpush("ledger", order);
            }
        }
    }
}
