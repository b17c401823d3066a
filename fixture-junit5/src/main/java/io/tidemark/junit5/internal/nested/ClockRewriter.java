package io.tidemark.junit5.internal.nested;

import io.tidemark.internal.clients.time.ClientTime;
import io.tidemark.junit5.internal.bytecode.ClassFiles;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;

/**
 * Changes a class file so that it reads the time from {@link ClientTime}, and waits by that time. Each such call becomes a
 * call of a static method with the same operands, so nothing else in the class changes.
 */
final class ClockRewriter {
    private static final ClassDesc TARGET = ClassDesc.of(ClientTime.class.getName());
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

    private ClockRewriter() {}

    static byte[] rewrite(byte[] classFile) {
        for (PoolEntry constant : ClassFiles.parse(classFile).constantPool()) {
            if (constant instanceof MemberRefEntry method && usesTime(method)) {
                return ClassFiles.rewrite(classFile, _ -> ClockRewriter::redirect);
            }
        }
        return classFile;
    }

    private static void redirect(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && call.opcode() != Opcode.INVOKESPECIAL
                && usesTime(call.method())) {
            MethodTypeDesc type = call.opcode() == Opcode.INVOKESTATIC
                    ? call.typeSymbol()
                    : call.typeSymbol().insertParameterTypes(0, ClassDesc.ofInternalName(declaring(call.method())));
            code.invokestatic(TARGET, call.name().stringValue(), type);
        } else {
            code.with(element);
        }
    }

    private static boolean usesTime(MemberRefEntry method) {
        return CALLS.contains(declaring(method) + "." + method.name().stringValue()
                + method.type().stringValue());
    }

    private static String declaring(MemberRefEntry method) {
        String owner = method.owner().asInternalName();
        return owner.equals("java/util/concurrent/CompletableFuture") ? FUTURE : owner;
    }
}
