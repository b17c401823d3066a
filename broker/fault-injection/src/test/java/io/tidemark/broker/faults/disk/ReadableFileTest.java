package io.tidemark.broker.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadableFileTest {
    @ParameterizedTest
    @CsvSource({
        "0, 100000, 40001", "0, 40001, 40001", "0, 40000, 8", "7, 40000, 8", "8, 40000, 8",
        "0, 7, 0", "40001, 50000, 40001", "0, 56384, 40001", "0, 56385, 40001", "9, 9, 9"
    })
    void dataEndsAfterTheLastByteOfTheRangeThatIsNotZero(int from, int to, int end) throws IOException {
        byte[] bytes = new byte[50_000];
        bytes[7] = 1;
        bytes[40_000] = -1;

        assertThat(ReadableFile.of(bytes).endOfData(from, to)).isEqualTo(end);
    }
}
