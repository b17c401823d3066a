package io.tidemark.chaos.internal.engine.sockets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Changes the class file of a channel's output stream (JVMS 4), so that each write begins with an empty one to the channel:
 *
 * <pre>
 * public void write(byte[] b, int off, int len) {
 *     channel.write(ByteBuffer.allocate(0));     // added: sends nothing, and is recorded
 *     channel.blockingWriteFully(b, off, len);
 * }
 * </pre>
 */
final class EmptyWrite {
    private static final int POOL_COUNT_POSITION = 8;
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int METHOD = 10;
    private static final int NAME_AND_TYPE = 12;
    private static final int CONSTANTS_PER_METHOD = 6;

    private static final int ICONST_0 = 0x03;
    private static final int POP = 0x57;
    private static final int INVOKEVIRTUAL = 0xb6;
    private static final int INVOKESTATIC = 0xb8;

    /**
     * The attribute {@code Code} of that method: its length, four slots of stack and of variables, and the length of the code. The code loads
     * the channel from fields, passes the three arguments on, and returns.
     */
    private static final Pattern CODE = Pattern.compile(
            "(?s).{4}\\x00\\x04\\x00\\x04\\x00{3}.(?<code>(?<channel>\\x2a(?:\\xb4..)+)\\x2b\\x1c\\x1d\\xb6..\\xb1)");

    private EmptyWrite() {}

    /** Returns nothing if the class has no such method. */
    static Optional<byte[]> addedTo(byte[] original) throws IOException {
        ByteBuffer file = ByteBuffer.wrap(original).position(POOL_COUNT_POSITION);
        int constants = file.getChar();
        for (int i = 1; i < constants; i++) {
            // Besides texts, the class has only references to one or two other constants.
            int tag = file.get();
            int length = tag == UTF8 ? file.getChar() : tag == CLASS ? 2 : 4;
            file.position(file.position() + length);
        }
        int poolEnd = file.position();
        Matcher method = CODE.matcher(new String(original, ISO_8859_1));
        if (!method.find(poolEnd)) {
            return Optional.empty();
        }
        ByteArrayOutputStream changed = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(changed);
        out.write(original, 0, POOL_COUNT_POSITION);
        out.writeShort(constants + 2 * CONSTANTS_PER_METHOD);
        out.write(original, POOL_COUNT_POSITION + 2, poolEnd - POOL_COUNT_POSITION - 2);
        int allocate = addMethod(out, constants, "java/nio/ByteBuffer", "allocate", "(I)Ljava/nio/ByteBuffer;");
        int write =
                addMethod(out, allocate + 1, "java/nio/channels/SocketChannel", "write", "(Ljava/nio/ByteBuffer;)I");
        out.write(original, poolEnd, method.start() - poolEnd);
        writeAttribute(out, codeOf(method, allocate, write));
        int attributeEnd = method.start() + Integer.BYTES + file.getInt(method.start());
        out.write(original, attributeEnd, original.length - attributeEnd);
        return Optional.of(changed.toByteArray());
    }

    /** Returns the index of the method's constant, which is the last of those that it adds. */
    private static int addMethod(DataOutputStream pool, int firstIndex, String owner, String name, String descriptor)
            throws IOException {
        for (String text : new String[] {owner, name, descriptor}) {
            pool.write(UTF8);
            pool.writeUTF(text);
        }
        pool.write(CLASS);
        pool.writeShort(firstIndex);
        pool.write(NAME_AND_TYPE);
        pool.writeShort(firstIndex + 1);
        pool.writeShort(firstIndex + 2);
        pool.write(METHOD);
        pool.writeShort(firstIndex + 3);
        pool.writeShort(firstIndex + 4);
        return firstIndex + CONSTANTS_PER_METHOD - 1;
    }

    private static byte[] codeOf(Matcher method, int allocate, int write) throws IOException {
        ByteArrayOutputStream code = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(code);
        out.writeBytes(method.group("channel"));
        out.write(ICONST_0);
        out.write(INVOKESTATIC);
        out.writeShort(allocate);
        out.write(INVOKEVIRTUAL);
        out.writeShort(write);
        out.write(POP);
        out.writeBytes(method.group("code"));
        return code.toByteArray();
    }

    /** Writes the attribute without exception handlers and line numbers. */
    private static void writeAttribute(DataOutputStream out, byte[] code) throws IOException {
        out.writeInt(4 * Short.BYTES + Integer.BYTES + code.length);
        out.writeShort(4);
        out.writeShort(4);
        out.writeInt(code.length);
        out.write(code);
        out.writeShort(0);
        out.writeShort(0);
    }
}
