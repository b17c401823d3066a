package io.tidemark.chaos.internal.proxy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MySqlStatementTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nextExecutionBringsTheTypesOfADroppedOne(boolean hasAttributes) throws IOException {
        String head = "\27\1\0\0\0\0\1\0\0\0" + (hasAttributes ? "\1" : "") + "\0";
        String types = "\1\1\0" + (hasAttributes ? "\0" : "");
        String sent = packet(head + types + "a") + packet(head + "\0b") + packet(head + "\0c");
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        Wire wire = new Wire(new ByteArrayInputStream(sent.getBytes(ISO_8859_1))::read, received);
        MySqlPackets packets = new MySqlPackets(wire);
        MySqlStatement statement = new MySqlStatement(ServiceRequest.UNKNOWN);
        statement.parameters = 1;

        statement.keepTypes(packets.payload(), hasAttributes);
        packets.drop();
        statement.passExecution(packets, hasAttributes);
        statement.passExecution(packets, hasAttributes);
        wire.flush();

        assertThat(received.toString(ISO_8859_1)).isEqualTo(packet(head + types + "b") + packet(head + "\0c"));
    }

    private static String packet(String payload) {
        return (char) payload.length() + "\0\0\0" + payload;
    }
}
