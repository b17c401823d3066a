package io.tidemark.junit5.internal.nested;

import io.tidemark.internal.clients.time.ClientTime;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Changes a class file so that it reads the time from {@link ClientTime}, and waits by that time. Each such call becomes a
 * call of a static method with the same operands, so nothing else in the class changes.
 */
final class ClockRewriter extends ClassVisitor {
    private static final String TARGET = Type.getInternalName(ClientTime.class);
    private static final String TIMEOUT = "(JLjava/util/concurrent/TimeUnit;)";
    private static final String FUTURE = "java/util/concurrent/Future";

    private static final Set<String> CALLS = Set.of(
            "java/lang/System.currentTimeMillis()J",
            "java/lang/System.nanoTime()J",
            "java/lang/Thread.sleep(J)V",
            "java/lang/Object.wait(J)V",
            "java/nio/channels/Selector.select(J)I",
            "java/util/concurrent/locks/Condition.await" + TIMEOUT + "Z",
            "java/util/concurrent/CountDownLatch.await" + TIMEOUT + "Z",
            FUTURE + ".get" + TIMEOUT + "Ljava/lang/Object;");

    private ClockRewriter(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static byte[] rewrite(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new ClockRewriter(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
        return new Calls(super.visitMethod(access, name, type, signature, exceptions));
    }

    private static final class Calls extends MethodVisitor {
        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            String declaring = owner.equals("java/util/concurrent/CompletableFuture") ? FUTURE : owner;
            if (opcode == Opcodes.INVOKESPECIAL || !CALLS.contains(declaring + "." + name + type)) {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
                return;
            }
            String withReceiver = opcode == Opcodes.INVOKESTATIC ? type : "(L" + declaring + ";" + type.substring(1);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, TARGET, name, withReceiver, false);
        }
    }
}
