package io.tidemark.spring.internal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URL;
import java.security.ProtectionDomain;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.ClassWriter;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Replaces the calls of {@code System.exit}, {@code Runtime.exit} and {@code Runtime.halt} in an application with {@link InstanceExit}.
 * It searches the classes of beans, and those that they use in the same folder of the class path. Only if it finds a call outside of {@code main}, it
 * attaches the agent of Byte Buddy, which comes with Mockito. Thread-safe.
 */
final class ExitCalls implements BeanPostProcessor {
    private static final Pattern OF_LIBRARY = Pattern.compile("(javax?|jakarta|jdk|org/(springframework|apache))/");
    private static final Set<String> EXITS =
            Set.of("java/lang/System.exit", "java/lang/Runtime.exit", "java/lang/Runtime.halt");
    private static final String REPLACEMENT = Type.getInternalName(InstanceExit.class);

    /** A class stays changed as long as the JVM runs. */
    private static final Set<String> SEARCHED = new HashSet<>(Set.of(REPLACEMENT));

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (type.getClassLoader() != null) {
            search(Type.getInternalName(type), type.getClassLoader());
        }
        return bean;
    }

    private static synchronized void search(String ofBean, ClassLoader loader) {
        if (SEARCHED.contains(ofBean) || OF_LIBRARY.matcher(ofBean).lookingAt()) {
            return;
        }
        String root = String.valueOf(loader.getResource(ofBean + ".class")).replace(ofBean + ".class", "");
        Deque<String> next = new ArrayDeque<>(List.of(ofBean));
        while (!next.isEmpty()) {
            String name = next.remove();
            URL file = SEARCHED.contains(name) || OF_LIBRARY.matcher(name).lookingAt()
                    ? null
                    : loader.getResource(name + ".class");
            if (file == null
                    || !(name.startsWith(ofBean)
                            || (root.startsWith("file:") && file.toString().startsWith(root)))) {
                continue;
            }
            SEARCHED.add(name);
            try (InputStream bytes = file.openStream()) {
                Set<String> used = new HashSet<>();
                ClassReader reader = new ClassReader(bytes);
                reader.accept(new Replacing(null, used::add), ClassReader.SKIP_DEBUG);
                next.addAll(used);
                if (used.contains(REPLACEMENT)) {
                    change(ClassUtils.resolveClassName(name.replace('/', '.'), loader));
                }
            } catch (IOException | UnmodifiableClassException | RuntimeException | LinkageError e) {
                LoggerFactory.getLogger(ExitCalls.class)
                        .warn(
                                "A call of System.exit in {} would end all tests. To end only its instance, add net.bytebuddy:byte-buddy-agent to the tests, and let it attach: {}",
                                name,
                                e.toString());
            }
        }
    }

    private static void change(Class<?> exiting) throws UnmodifiableClassException {
        Class<?> agent = ClassUtils.resolveClassName("net.bytebuddy.agent.ByteBuddyAgent", exiting.getClassLoader());
        Instrumentation jvm = (Instrumentation) Objects.requireNonNull(
                ReflectionUtils.invokeMethod(ClassUtils.getMethod(agent, "install", new Class<?>[0]), null));
        // It stays, because a mock of the class starts from the original bytes again.
        jvm.addTransformer(
                new ClassFileTransformer() {
                    @Override
                    public byte @Nullable [] transform(
                            ClassLoader loader, String name, Class<?> type, ProtectionDomain domain, byte[] bytes) {
                        if (type != exiting) {
                            return null;
                        }
                        ClassWriter changed = new ClassWriter(0);
                        new ClassReader(bytes).accept(new Replacing(changed, used -> {}), 0);
                        return changed.toByteArray();
                    }
                },
                true);
        jvm.retransformClasses(exiting);
    }

    private static final class Replacing extends ClassVisitor {
        private final Consumer<String> used;

        /** @param used gets the classes that the changed code calls */
        Replacing(@Nullable ClassVisitor next, Consumer<String> used) {
            super(SpringAsmInfo.ASM_VERSION, next);
            this.used = used;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String descriptor, String signature, String[] exceptions) {
            MethodVisitor code = super.visitMethod(access, method, descriptor, signature, exceptions);
            return method.equals("main")
                    ? code
                    : new MethodVisitor(api, code) {
                        @Override
                        public void visitMethodInsn(
                                int opcode, String owner, String name, String type, boolean isInterface) {
                            if (EXITS.contains(owner + "." + name)) {
                                used.accept(REPLACEMENT);
                                super.visitMethodInsn(
                                        Opcodes.INVOKESTATIC,
                                        REPLACEMENT,
                                        name,
                                        opcode == Opcodes.INVOKESTATIC ? type : "(Ljava/lang/Runtime;I)V",
                                        false);
                            } else {
                                used.accept(owner);
                                super.visitMethodInsn(opcode, owner, name, type, isInterface);
                            }
                        }
                    };
        }
    }
}
