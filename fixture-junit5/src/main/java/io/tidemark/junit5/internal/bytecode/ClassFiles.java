package io.tidemark.junit5.internal.bytecode;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads class files of any version, and changes their code. A changed method keeps its stack map frames. To compute new ones, the JDK
 * would need the superclasses of the types in the method, and those of an optional library may be missing.
 */
public final class ClassFiles {
    private static final ClassFile FORMAT = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
    private static final int MAJOR_VERSION_POSITION = 6;

    private ClassFiles() {}

    /** Also reads a class of a later Java, which the JDK refuses for its version alone. */
    public static ClassModel parse(byte[] classFile) {
        return FORMAT.parse(
                versionOf(classFile) > ClassFile.latestMajorVersion()
                        ? withVersion(classFile.clone(), ClassFile.latestMajorVersion())
                        : classFile);
    }

    /**
     * Returns the class file with changed code.
     *
     * @param changes returns the change of a method that has code, or {@link CodeTransform#ACCEPT_ALL} for none. A change must keep
     *     the types at the existing jump targets. For a new target, it adds a {@link StackMapTableAttribute} with the frame
     */
    public static byte[] rewrite(byte[] classFile, Function<MethodModel, CodeTransform> changes) {
        byte[] changed = FORMAT.transformClass(parse(classFile), (type, member) -> {
            if (member instanceof MethodModel method && method.code().isPresent()) {
                CodeTransform change = changes.apply(method);
                if (change != CodeTransform.ACCEPT_ALL) {
                    type.transformMethod(method, (builder, part) -> {
                        if (part instanceof CodeModel code) {
                            builder.transformCode(
                                    code, change.andThen(CodeTransform.ofStateful(() -> new Frames(code))));
                        } else {
                            builder.with(part);
                        }
                    });
                    return;
                }
            }
            type.with(member);
        });
        return withVersion(changed, versionOf(classFile));
    }

    private static int versionOf(byte[] classFile) {
        return ByteBuffer.wrap(classFile).getChar(MAJOR_VERSION_POSITION);
    }

    private static byte[] withVersion(byte[] classFile, int major) {
        return ByteBuffer.wrap(classFile)
                .putChar(MAJOR_VERSION_POSITION, (char) major)
                .array();
    }

    /** Writes the original frames and the added ones as one table. A frame has a label, so it moves with its instruction. */
    private static final class Frames implements CodeTransform {
        private final List<StackMapFrameInfo> frames = new ArrayList<>();

        Frames(CodeModel original) {
            original.findAttribute(Attributes.stackMapTable()).ifPresent(table -> frames.addAll(table.entries()));
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (element instanceof StackMapTableAttribute added) {
                frames.addAll(added.entries());
            } else {
                code.with(element);
            }
        }

        @Override
        public void atEnd(CodeBuilder code) {
            if (!frames.isEmpty()) {
                code.with(StackMapTableAttribute.of(frames));
            }
        }
    }
}
