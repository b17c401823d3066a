import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.connect.ConnectorOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectTest {
    @Test
    void convertsOffsetsWithItsOwnJackson() {
        assertThat(new ConnectorOffset(Map.of("file", "a"), Map.of("line", 1)).offset())
                .isEqualTo(Map.of("line", 1L));
    }
}
