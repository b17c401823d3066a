package io.tidemark.broker.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.tidemark.broker.faults.time.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameAssemblerTest {
    private static final int LIMIT = 1_000;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false, true);
    private final FrameBudget memory = new FrameBudget(new VirtualTime().newLoop(), Long.MAX_VALUE);
    private final FrameAssembler frames =
            new FrameAssembler(allocator, LIMIT, bytes -> memory.claim(bytes, new FrameHolder()));

    @Test
    void putsAFrameTogetherFromSingleBytes() throws Exception {
        ByteBuf whole = frame("hello");
        while (whole.isReadable()) {
            assertThat(frames.next()).isNull();
            frames.add(Unpooled.buffer(1).writeByte(whole.readByte()));
        }

        assertThat(text(frames.next())).isEqualTo("hello");
        assertThat(frames.next()).isNull();
    }

    @Test
    void findsEveryFrameOfOneRead() throws Exception {
        frames.add(
                Unpooled.wrappedBuffer(frame("one"), frame(""), frame("three"), Unpooled.wrappedBuffer(new byte[2])));

        assertThat(text(frames.next())).isEqualTo("one");
        assertThat(text(frames.next())).isEmpty();
        assertThat(text(frames.next())).isEqualTo("three");
        assertThat(frames.next()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MIN_VALUE, LIMIT + 1, Integer.MAX_VALUE, 0x47455420})
    void refusesALengthThatIsNegativeOrAboveTheLimit(int length) {
        frames.add(Unpooled.buffer().writeInt(length));

        assertThatThrownBy(frames::next)
                .isInstanceOf(MalformedFrameException.class)
                .hasMessageContaining("[" + length + "]")
                .hasMessageContaining("0 to " + LIMIT);
    }

    @Test
    void allocatesAPartAtATimeForWhatALengthClaims() throws Exception {
        FrameAssembler large =
                new FrameAssembler(allocator, Integer.MAX_VALUE, bytes -> memory.claim(bytes, new FrameHolder()));
        large.add(allocator.buffer(5).writeInt(Integer.MAX_VALUE).writeByte(1));

        assertThat(large.next()).isNull();

        large.release();
        assertThat(memory.countedBytes()).isZero();
    }

    @Test
    void readsTheRestOfAFrameIntoItsOwnMemory() throws Exception {
        int frameBytes = 3 * IncomingFrame.PART_BYTES + 17;
        byte[] content = new byte[frameBytes];
        new Random(1).nextBytes(content);
        ByteBuf wire = Unpooled.wrappedBuffer(
                Unpooled.buffer().writeInt(frameBytes), Unpooled.wrappedBuffer(content), frame("next"));
        FrameAssembler large =
                new FrameAssembler(allocator, frameBytes, bytes -> memory.claim(bytes, new FrameHolder()));
        RecvByteBufAllocator.Handle reads = large.readingInto(new FixedRecvByteBufAllocator(1_000), () -> true)
                .newHandle();

        ByteBuf frame = null;
        while (frame == null) {
            ByteBuf target = reads.allocate(allocator);
            target.writeBytes(wire, Math.min(target.writableBytes(), 70_000));
            large.add(target);
            frame = large.next();
        }

        assertThat(ByteBufUtil.getBytes(frame)).isEqualTo(content);
        assertThat(frame.nioBufferCount()).isEqualTo(4);
        assertThat(memory.countedBytes()).isEqualTo(frameBytes);
        frame.release();
        assertThat(memory.countedBytes()).isZero();
        ByteBuf rest = reads.allocate(allocator);
        large.add(rest.writeBytes(wire));
        assertThat(text(large.next())).isEqualTo("next");
    }

    @Test
    void leavesAFrameThatSomebodyKeepsUntouchedByWhatComesAfterIt() throws Exception {
        frames.add(Unpooled.copiedBuffer(frame("kept"), Unpooled.wrappedBuffer(new byte[] {0, 0})));
        ByteBuf kept = frames.next();
        ByteBuf rest = frame("x".repeat(600));
        rest.skipBytes(2);

        frames.add(rest);

        assertThat(text(frames.next())).hasSize(600);
        assertThat(text(kept)).isEqualTo("kept");
    }

    @Test
    void givesBackEveryBuffer() throws Exception {
        for (int i = 0; i < 50; i++) {
            ByteBuf bytes = frame("x".repeat(i * 7));
            ByteBuf first = allocator.buffer().writeBytes(bytes, bytes.readableBytes() / 2);
            frames.add(first);
            ByteBuf early = frames.next();
            frames.add(allocator.buffer().writeBytes(bytes));
            ByteBuf late = frames.next();
            release(early);
            release(late);
        }
        frames.add(allocator.buffer().writeInt(5));

        frames.release();

        assertThat(allocator.metric().usedHeapMemory()).isZero();
        assertThat(memory.countedBytes()).isZero();
    }

    private static void release(ByteBuf frame) {
        if (frame != null) {
            frame.release();
        }
    }

    private static ByteBuf frame(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return Unpooled.buffer().writeInt(bytes.length).writeBytes(bytes);
    }

    private static String text(ByteBuf frame) {
        return frame.toString(StandardCharsets.UTF_8);
    }
}
