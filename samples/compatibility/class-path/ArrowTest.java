import static org.assertj.core.api.Assertions.assertThat;

import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.RootAllocator;
import org.junit.jupiter.api.Test;

class ArrowTest {
    @Test
    void allocatesWithItsPartOfNetty() {
        try (RootAllocator memory = new RootAllocator();
                ArrowBuf buffer = memory.buffer(1024)) {
            assertThat(memory.getAllocatedMemory()).isEqualTo(buffer.capacity());
        }
    }
}
