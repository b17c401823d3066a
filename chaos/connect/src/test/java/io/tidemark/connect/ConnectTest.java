package io.tidemark.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.text.JsonValue;
import io.tidemark.connect.ConnectorState.State;
import io.tidemark.spi.InjectionPoint;
import java.lang.reflect.Parameter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

@KafkaConnect(workers = 3)
class ConnectTest {
    @KafkaConnect(standalone = true)
    void annotated(ConnectHandle ofMethod, @KafkaConnect(config = "a = b=c") ConnectHandle own) {}

    void plain(ConnectHandle ofClass, @KafkaConnect(config = "a") ConnectHandle withoutValue) {}

    @Test
    void nearestAnnotationApplies() throws Exception {
        assertThat(settingsOf("plain", 0)).isEqualTo(Connect.distributed(3).toString());
        assertThat(settingsOf("annotated", 0)).isEqualTo(Connect.standalone().toString());
        assertThat(settingsOf("annotated", 1))
                .isEqualTo(Connect.distributed(1).config("a", "b=c").toString());
    }

    @Test
    void refusesSettingsThatCannotWork() {
        Connect one = Connect.standalone();

        assertThatThrownBy(() -> settingsOf("plain", 1)).hasMessageContaining("[a]; expected name=value");
        assertThatThrownBy(() -> Connect.distributed(0)).hasMessageContaining("[0]");
        assertThatThrownBy(() -> Connect.distributed(1000)).hasMessageContaining("[1000]");
        assertThatThrownBy(() -> one.plugins(LineSink.Writing.class)).hasMessageContaining("is no plugin");
        assertThatThrownBy(() -> one.pluginPath(Path.of("missing"))).hasMessageContaining("missing] is no folder");
        assertThatThrownBy(() -> one.config("listeners", "")).hasMessageContaining("[listeners]");
        assertThatThrownBy(() -> one.config("exactly.once.source.support", "enabled"))
                .hasMessageContaining("use distributed workers");
    }

    @Test
    void statusFromAKilledWorkerDoesNotCountAsRunning() {
        JsonValue status = Rest.parse("""
                {"name": "ledger", "connector": {"state": "RUNNING", "worker_id": "new"},
                 "tasks": [{"id": 0, "state": "RUNNING", "worker_id": "old"}]}""");

        assertThat(ConnectorState.of(status, List.of("new", "old")::indexOf).isAll(State.RUNNING))
                .isTrue();
        assertThat(ConnectorState.of(status, List.of("new")::indexOf).isAll(State.RUNNING))
                .isFalse();
    }

    private static String settingsOf(String method, int index) throws NoSuchMethodException {
        Class<?> type = ConnectHandle.class;
        Parameter parameter =
                ConnectTest.class.getDeclaredMethod(method, type, type).getParameters()[index];
        return DeclaredWorkers.settingsOf(new InjectionPoint(type, type, parameter, method))
                .orElseThrow()
                .toString();
    }
}
