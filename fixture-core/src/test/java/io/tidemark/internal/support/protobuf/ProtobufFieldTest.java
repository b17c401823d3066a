package io.tidemark.internal.support.protobuf;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufFieldTest {
    @Test
    void readsEachWireType() {
        assertThat(parse("08 96 01 11 01 02 00 00 00 00 00 00 1a 02 68 69 85 01 fe ff ff ff")
                        .orElseThrow())
                .map(field -> field.number() + " " + field.type() + " " + field.value() + " "
                        + HexFormat.of().formatHex(field.bytes()))
                .containsExactly("1 VARINT 150 ", "2 FIXED_64 513 ", "3 LENGTH_DELIMITED 2 6869", "16 FIXED_32 -2 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00 01",
                "0b",
                "80 80 80 80 10 01",
                "08 01 08 80",
                "08 80 80 80 80 80 80 80 80 80 80 01",
                "09 01 02 03 04 05 06 07",
                "0d 01 02 03",
                "0a 02 68",
                "0a ff ff ff ff ff ff ff ff ff 01"
            })
    void invalidTagNumberOrLengthIsNoMessage(String hex) {
        assertThat(parse(hex)).isEmpty();
    }

    private static Optional<List<ProtobufField>> parse(String hex) {
        return ProtobufField.parse(ByteBuffer.wrap(HexFormat.ofDelimiter(" ").parseHex(hex)));
    }
}
