package io.tidemark.internal.support.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpGuardTest {
    private final HttpGuard guard = new HttpGuard(" \"https://Kafka.CI.example:8080/\" ");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost:8080",
                "127.0.0.1",
                "[::1]:8080",
                "172.17.0.2:8080",
                "kafka:8080",
                "shop-kafka-1.shop_default:8080",
                "kafka.mynet:8080",
                "kafka.backend",
                "kafka.staging.svc",
                "host.docker.internal:8080",
                "kafka.tests.svc.cluster.local.:8080",
                "kafka.ci.example:1"
            })
    void servesAddressesContainersAndItsOwnNames(String host) {
        assertThat(guard.refusal(List.of(host), List.of())).isNull();
        assertThat(guard.refusal(List.of(host), List.of("http://" + host))).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "EVIL.example.:8080",
                "evil.example..",
                "localhost.evil.example",
                "127.0.0.1.evil.example:80",
                "evil.com",
                "evil.co.uk",
                "evil.ck",
                "evil.app",
                "a.xn--p1ai"
            })
    void refusesAHostThatAnybodyCanRegister(String host) {
        assertThat(guard.refusal(List.of(host), List.of())).contains("Host is [" + host + "]", HttpGuard.PROPERTY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://evil.example",
                "http://203.0.113.5:8080",
                "null",
                "http://localhost.evil.example",
                "http://intranet"
            })
    void refusesPagesOfOtherMachines(String origin) {
        assertThat(guard.refusal(List.of("localhost:8080"), List.of(origin))).contains("Origin is [" + origin + "]");
    }

    @Test
    void withoutTheListOfDomainsOnlyReservedNamesArePrivate(@TempDir Path folder) {
        Path missing = folder.resolve("missing");

        assertThat(TopLevelDomains.isPublic("com", missing)).isTrue();
        assertThat(TopLevelDomains.isPublic("internal", missing)).isFalse();
    }

    @Test
    void servesPagesOfThisMachine() {
        assertThat(guard.refusal(List.of("127.0.0.1:8080"), List.of("http://localhost:3000")))
                .isNull();
    }

    @Test
    void starAllowsEveryHostButNotEveryOrigin() {
        HttpGuard open = new HttpGuard("*");

        assertThat(open.refusal(List.of("any.example"), List.of())).isNull();
        assertThat(open.refusal(List.of("any.example"), List.of("https://evil.example")))
                .isNotNull();
    }
}
