package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NettyJarTest {
    @ParameterizedTest
    @CsvSource({"4.2.0.Final,4.1.137.Final", "4.1.90.Final,4.1.89.Final"})
    void mixThatCannotLinkNamesBothJarsAndTheBom(String transport, String common) {
        assertThatThrownBy(() -> check(transport, common))
                .hasMessageContainingAll(
                        "netty-transport-" + transport + ".jar",
                        "netty-common-" + common + ".jar",
                        "netty-bom:" + common);
    }

    @ParameterizedTest
    @CsvSource({
        "4.1.137.Final,4.2.0.Final",
        "4.1.137.Final,4.1.90.Final",
        "4.1.51.Final,4.1.51.Final",
        "4.2.0.Final,",
        "7,4.1.51.Final"
    })
    void otherMixesAndUnknownVersionsAreAccepted(String transport, String common) {
        assertThatCode(() -> check(transport, common)).doesNotThrowAnyException();
    }

    private static void check(String transport, String common) {
        new NettyJar("netty-transport", transport).requireRunsOn(new NettyJar("netty-common", common));
    }
}
