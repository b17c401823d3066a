package io.tidemark.dropin.patch;

import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The changes to one class.
 *
 * @param neighbour a class of the same package that does not load the changed one. Java lets a library define a class only
 *     beside another one
 */
public record Patch(String className, String neighbour, List<Edit> edits) {
    /** A change to some methods. */
    public interface Edit {
        /** Returns a visitor that writes the changed method to {@code code}, or {@code code} itself for no change. */
        MethodVisitor of(String name, String descriptor, boolean isStatic, MethodVisitor code);
    }

    /** Returns a patch of a class; both names are simple names in the package. */
    public static Patch of(String inPackage, String name, String neighbour, Edit... edits) {
        return new Patch(inPackage + "." + name, inPackage + "." + neighbour, List.of(edits));
    }

    byte[] applyTo(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
                        if ((access & Opcodes.ACC_BRIDGE) == 0) {
                            for (Edit edit : edits) {
                                code = edit.of(name, descriptor, (access & Opcodes.ACC_STATIC) != 0, code);
                            }
                        }
                        return code;
                    }
                },
                0);
        return writer.toByteArray();
    }
}
