package io.tidemark.dropin.internal.patch;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Lets instance methods ask a handler first. They then begin with:
 *
 * <pre>{@code
 * Object result = Handler.on(this, "name", new Object[] {arguments});
 * if (result != Diversion.ORIGINAL) {
 *     return result;
 * }
 * }</pre>
 */
public final class Diversion {
    /** The result of a handler that leaves the call to the original method. */
    public static final Object ORIGINAL = new Object();

    private static final String OBJECT = "java/lang/Object";
    private static final String ON = "(Ljava/lang/Object;Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/Object;";

    private Diversion() {}

    /** Diverts methods that the class itself must implement. */
    public static Patch.Edit to(Class<?> handler, String... methods) {
        return new Patch.Edit(
                Stream.of(methods).map(name -> name + "()").toList(),
                ifPresent(handler, methods).change());
    }

    /** Diverts methods that only some versions of the class implement. */
    public static Patch.Edit ifPresent(Class<?> handler, String... methods) {
        List<String> names = List.of(methods);
        return new Patch.Edit(
                List.of(),
                (name, descriptor, access, code, matched) -> (access & Opcodes.ACC_STATIC) != 0 || !names.contains(name)
                        ? code
                        : diverted(handler, name, descriptor, code, matched));
    }

    /** Diverts all methods that other classes can call, so that the handler also learns of those that a later version adds. */
    public static Patch.Edit ofAll(Class<?> handler, String... required) {
        int internal = Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC;
        return new Patch.Edit(
                to(handler, required).places(),
                (name, descriptor, access, code, matched) -> (access & internal) != 0 || name.equals("<init>")
                        ? code
                        : diverted(handler, name, descriptor, code, matched));
    }

    /** Returns an edit after which methods whose names have a prefix ask the handler, in place of reading a field. */
    public static Patch.Edit ofField(Class<?> handler, String methodPrefix, String field) {
        String place = field + " in " + methodPrefix + "()";
        return new Patch.Edit(
                List.of(place),
                (name, descriptor, access, code, matched) -> !name.startsWith(methodPrefix)
                        ? code
                        : new MethodVisitor(Opcodes.ASM9, code) {
                            @Override
                            public void visitFieldInsn(int opcode, String owner, String fieldName, String type) {
                                if (opcode == Opcodes.GETFIELD && fieldName.equals(field)) {
                                    matched.add(place);
                                    call(code, handler, field, new Type[0]);
                                } else {
                                    super.visitFieldInsn(opcode, owner, fieldName, type);
                                }
                            }
                        });
    }

    private static MethodVisitor diverted(
            Class<?> handler, String name, String descriptor, MethodVisitor code, Set<String> matched) {
        return new MethodVisitor(Opcodes.ASM9, code) {
            @Override
            public void visitCode() {
                super.visitCode();
                matched.add(name + "()");
                Label original = new Label();
                code.visitVarInsn(Opcodes.ALOAD, 0);
                call(code, handler, name, Type.getArgumentTypes(descriptor));
                code.visitInsn(Opcodes.DUP);
                code.visitFieldInsn(
                        Opcodes.GETSTATIC, Type.getInternalName(Diversion.class), "ORIGINAL", "L" + OBJECT + ";");
                code.visitJumpInsn(Opcodes.IF_ACMPEQ, original);
                returnAs(code, Type.getReturnType(descriptor));
                code.visitLabel(original);
                code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {OBJECT});
                code.visitInsn(Opcodes.POP);
            }
        };
    }

    /** Calls the handler for the object on the stack. */
    private static void call(MethodVisitor code, Class<?> handler, String name, Type[] arguments) {
        code.visitLdcInsn(name);
        code.visitLdcInsn(arguments.length);
        code.visitTypeInsn(Opcodes.ANEWARRAY, OBJECT);
        int slot = 1;
        for (int i = 0; i < arguments.length; i++) {
            code.visitInsn(Opcodes.DUP);
            code.visitLdcInsn(i);
            code.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), slot);
            slot += arguments[i].getSize();
            if (arguments[i].getSort() < Type.ARRAY) {
                String box = boxOf(arguments[i]);
                code.visitMethodInsn(
                        Opcodes.INVOKESTATIC, box, "valueOf", "(" + arguments[i] + ")L" + box + ";", false);
            }
            code.visitInsn(Opcodes.AASTORE);
        }
        code.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(handler), "on", ON, false);
    }

    private static void returnAs(MethodVisitor code, Type type) {
        if (type.getSort() >= Type.ARRAY) {
            code.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
        } else if (type.getSort() != Type.VOID) {
            code.visitTypeInsn(Opcodes.CHECKCAST, boxOf(type));
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, boxOf(type), type.getClassName() + "Value", "()" + type, false);
        }
        code.visitInsn(type.getOpcode(Opcodes.IRETURN));
    }

    private static String boxOf(Type primitive) {
        return switch (primitive.getSort()) {
            case Type.INT -> "java/lang/Integer";
            case Type.CHAR -> "java/lang/Character";
            default -> {
                String name = primitive.getClassName();
                yield "java/lang/" + Character.toUpperCase(name.charAt(0)) + name.substring(1);
            }
        };
    }
}
