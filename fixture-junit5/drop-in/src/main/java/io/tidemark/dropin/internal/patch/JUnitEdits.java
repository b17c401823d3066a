package io.tidemark.dropin.internal.patch;

import java.util.List;
import java.util.function.Consumer;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The changes that put the drop-in around each test. */
public final class JUnitEdits {
    private static final String REGISTRY = "org/junit/jupiter/engine/extension/MutableExtensionRegistry";
    private static final String STATEMENT = "Lorg/junit/runners/model/Statement;";
    private static final String OF_TEST = "(" + STATEMENT + "Lorg/junit/runner/Description;";

    private JUnitEdits() {}

    /**
     * Adds an extension to Jupiter's default ones. JUnit's own way, autodetection, would also turn on the extensions of all
     * other jars. The class is loaded by name, so that a repeated test gets the one of its class loader. A loader without it
     * gets a default extension again, which Jupiter skips.
     */
    public static Patch.Edit defaultExtension(String extension) {
        return beforeReturn("createRegistryWithDefaultExtensions", code -> {
            code.visitInsn(Opcodes.DUP);
            loadClass(code, extension);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, REGISTRY, "registerExtension", "(Ljava/lang/Class;)V", false);
        });
    }

    /** Inserts code at each return of a method, where the returned object is on top of the stack. */
    private static Patch.Edit beforeReturn(String method, Consumer<MethodVisitor> insertion) {
        return new Patch.Edit(
                List.of(method + "()"),
                (name, descriptor, access, code, matched) -> !name.equals(method)
                        ? code
                        : new MethodVisitor(Opcodes.ASM9, code) {
                            @Override
                            public void visitInsn(int opcode) {
                                if (opcode == Opcodes.ARETURN) {
                                    matched.add(name + "()");
                                    insertion.accept(code);
                                }
                                super.visitInsn(opcode);
                            }
                        });
    }

    private static void loadClass(MethodVisitor code, String name) {
        String attempt = "org/junit/platform/commons/function/Try";
        code.visitLdcInsn(name);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                "org/junit/platform/commons/support/ReflectionSupport",
                "tryToLoadClass",
                "(Ljava/lang/String;)L" + attempt + ";",
                false);
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, attempt, "toOptional", "()Ljava/util/Optional;", false);
        code.visitLdcInsn(Type.getObjectType("org/junit/jupiter/engine/extension/DisabledCondition"));
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL, "java/util/Optional", "orElse", "(Ljava/lang/Object;)Ljava/lang/Object;", false);
        code.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/Class");
    }

    /** Lets {@code ParentRunner.runLeaf} of JUnit 4 run {@code Wrapper.around(statement, description)}. */
    public static Patch.Edit aroundEachTest(String wrapper) {
        return new Patch.Edit(
                List.of("runLeaf()"),
                (name, descriptor, access, code, matched) -> !name.equals("runLeaf") || !descriptor.startsWith(OF_TEST)
                        ? code
                        : new MethodVisitor(Opcodes.ASM9, code) {
                            @Override
                            public void visitCode() {
                                super.visitCode();
                                matched.add(name + "()");
                                code.visitVarInsn(Opcodes.ALOAD, 1);
                                code.visitVarInsn(Opcodes.ALOAD, 2);
                                code.visitMethodInsn(
                                        Opcodes.INVOKESTATIC,
                                        wrapper.replace('.', '/'),
                                        "around",
                                        OF_TEST + ")" + STATEMENT,
                                        false);
                                code.visitVarInsn(Opcodes.ASTORE, 1);
                            }
                        });
    }

    /** Lets {@code ParentRunner.classBlock} of JUnit 4 return {@code Wrapper.aroundClass(statement, description)}. */
    public static Patch.Edit aroundEachClass(String wrapper) {
        return beforeReturn("classBlock", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL,
                    "org/junit/runner/Runner",
                    "getDescription",
                    "()Lorg/junit/runner/Description;",
                    false);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, wrapper.replace('.', '/'), "aroundClass", OF_TEST + ")" + STATEMENT, false);
        });
    }

    /** Turns each call {@code target.method(arguments)} of an interface into {@code Hook.method(target, arguments)}. */
    public static Patch.Edit redirect(String hook, String... methods) {
        List<String> calls = List.of(methods);
        return new Patch.Edit(
                calls, (name, descriptor, access, code, matched) -> new MethodVisitor(Opcodes.ASM9, code) {
                    @Override
                    public void visitMethodInsn(
                            int opcode, String owner, String call, String type, boolean isInterface) {
                        if (opcode == Opcodes.INVOKEINTERFACE && calls.contains(call)) {
                            matched.add(call);
                            String withTarget = "(L" + owner + ";" + type.substring(1);
                            code.visitMethodInsn(Opcodes.INVOKESTATIC, hook.replace('.', '/'), call, withTarget, false);
                        } else {
                            super.visitMethodInsn(opcode, owner, call, type, isInterface);
                        }
                    }
                });
    }
}
