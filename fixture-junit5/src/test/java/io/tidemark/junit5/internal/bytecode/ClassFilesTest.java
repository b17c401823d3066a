package io.tidemark.junit5.internal.bytecode;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassFilesTest {
    /** Returns a class whose method {@code run} returns 1 for 0. Its two branches have values of types that no loader finds. */
    private static byte[] withMissingTypes(int version) {
        ClassDesc first = ClassDesc.of("missing.First");
        ClassDesc second = ClassDesc.of("missing.Second");
        ClassHierarchyResolver parents =
                ClassHierarchyResolver.of(List.of(), Map.of(first, CD_Object, second, CD_Object));
        return ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(parents))
                .build(
                        ClassDesc.of("Library"),
                        type -> type.withVersion(version, 0)
                                .withMethodBody(
                                        "run",
                                        MethodTypeDesc.of(CD_int, CD_int),
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> {
                                            Label end = code.newLabel();
                                            code.aconst_null().checkcast(first);
                                            code.iload(0).ifeq(end);
                                            code.checkcast(second);
                                            code.labelBinding(end)
                                                    .pop()
                                                    .iconst_1()
                                                    .ireturn();
                                        }));
    }

    /** Moves all instructions, and needs a higher stack. */
    private static byte[] plusOne(byte[] classFile) {
        return ClassFiles.rewrite(classFile, _ -> (code, element) -> {
            if (element instanceof Instruction instruction) {
                code.nop();
                if (instruction.opcode() == Opcode.IRETURN) {
                    code.lconst_1().l2i().iadd();
                }
            }
            code.with(element);
        });
    }

    private static final class Loader extends ClassLoader {
        Class<?> define(byte[] classFile) {
            return defineClass(null, classFile, 0, classFile.length);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {ClassFile.JAVA_6_VERSION, ClassFile.JAVA_8_VERSION, ClassFile.JAVA_25_VERSION})
    void changesAMethodThatUsesMissingClasses(int version) throws Exception {
        Class<?> changed = new Loader().define(plusOne(withMissingTypes(version)));

        assertThat(changed.getMethod("run", int.class).invoke(null, 0)).isEqualTo(2);
    }

    @Test
    void readsAClassOfALaterJavaAndKeepsItsVersion() {
        byte[] later = withMissingTypes(ClassFile.latestMajorVersion() + 1);

        assertThat(ClassFiles.parse(later).thisClass().asInternalName()).isEqualTo("Library");
        assertThatThrownBy(() -> new Loader().define(plusOne(later))).isInstanceOf(UnsupportedClassVersionError.class);
    }
}
