package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.tidemark.broker.faults.time.VirtualTime;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.RequestFrames;
import io.tidemark.broker.protocol.message.RequestHeader;
import io.tidemark.rules.FuzzInputs;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bytes of a link become frames, and these become requests that are written back without a change. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class FrameFuzzTest {
    /** The first byte is the size of each read. */
    public static void fuzzerTestOneInput(byte[] input) {
        UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false, true);
        FrameBudget memory = new FrameBudget(new VirtualTime().newLoop(), Long.MAX_VALUE);
        FrameAssembler frames = new FrameAssembler(allocator, 1 << 20, bytes -> memory.claim(bytes, new FrameHolder()));
        try {
            for (int at = 1; at < input.length; ) {
                int count = Math.min(input.length - at, 1 + Byte.toUnsignedInt(input[0]));
                frames.add(allocator.buffer(count).writeBytes(input, at, count));
                at += count;
                for (ByteBuf frame = frames.next(); frame != null; frame = frames.next()) {
                    byte[] request = ByteBufUtil.getBytes(frame);
                    frame.release();
                    parse(request);
                }
            }
        } catch (MalformedFrameException e) {
            assertThat(e.getMessage()).contains("length");
        }
        frames.release();
        assertThat(allocator.metric().usedHeapMemory()).as("leaked bytes").isZero();
    }

    private static void parse(byte[] frame) {
        byte[] written;
        try {
            written = rewritten(frame);
        } catch (InvalidMessageException e) {
            return;
        }
        assertThat(rewritten(written)).isEqualTo(written);
    }

    private static byte[] rewritten(byte[] frame) {
        MessageReader in = new MessageReader(Unpooled.wrappedBuffer(frame));
        RequestHeader header = RequestFrames.readHeader(in);
        ApiKey apiKey = ApiKey.forId(header.requestApiKey());
        short version = header.requestApiVersion();
        if (version < apiKey.minVersion() || version > apiKey.maxVersion()) {
            // A broker answers or closes without reading the body.
            return frame;
        }
        ApiMessage request = RequestFrames.readBody(in, apiKey, version);
        return RequestFrames.toBytes(apiKey, version, header.correlationId(), header.clientId(), request);
    }

    private static List<byte[]> examples() {
        List<byte[]> examples = new ArrayList<>();
        for (ApiKey apiKey : ApiKey.values()) {
            short[] versions = {apiKey.minVersion(), apiKey.maxVersion()};
            for (short version : apiKey.maxVersion() < apiKey.minVersion() ? new short[0] : versions) {
                byte[] frame = RequestFrames.toBytes(apiKey, version, 1, "fuzz", apiKey.newRequest());
                // The bytes after the request are room in which its arrays can grow.
                examples.add(ByteBufUtil.getBytes(Unpooled.buffer()
                        .writeByte(40)
                        .writeInt(frame.length + 64)
                        .writeBytes(frame)
                        .writeZero(64)));
            }
        }
        return examples;
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(FrameFuzzTest.class, FrameFuzzTest::fuzzerTestOneInput, examples());
    }
}
