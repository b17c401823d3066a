package io.tidemark.spring.internal;

import io.tidemark.junit5.internal.bytecode.ClassFiles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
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
    private static final String REPLACEMENT = InstanceExit.class.getName().replace('.', '/');

    /** A class stays changed as long as the JVM runs. */
    private static final Set<String> SEARCHED = new HashSet<>(Set.of(REPLACEMENT));

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Class<?> type = ClassUtils.getUserClass(bean);
        if (type.getClassLoader() != null) {
            search(type.getName().replace('.', '/'), type.getClassLoader());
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
                List<InvokeInstruction> calls = callsIn(bytes.readAllBytes());
                calls.stream()
                        .map(call -> call.owner().asInternalName())
                        .distinct()
                        .forEach(next::add);
                if (calls.stream().anyMatch(ExitCalls::isExit)) {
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
                        return type == exiting
                                ? ClassFiles.rewrite(
                                        bytes, method -> isMain(method) ? CodeTransform.ACCEPT_ALL : ExitCalls::replace)
                                : null;
                    }
                },
                true);
        jvm.retransformClasses(exiting);
    }

    private static List<InvokeInstruction> callsIn(byte[] classFile) {
        return ClassFiles.parse(classFile).methods().stream()
                .filter(method -> !isMain(method))
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(InvokeInstruction.class::isInstance)
                .map(InvokeInstruction.class::cast)
                .toList();
    }

    private static boolean isMain(MethodModel method) {
        return method.methodName().equalsString("main");
    }

    private static boolean isExit(InvokeInstruction call) {
        return EXITS.contains(call.owner().asInternalName() + "." + call.name().stringValue());
    }

    private static void replace(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call && isExit(call)) {
            code.invokestatic(
                    ClassDesc.ofInternalName(REPLACEMENT),
                    call.name().stringValue(),
                    call.opcode() == Opcode.INVOKESTATIC
                            ? call.typeSymbol()
                            : call.typeSymbol()
                                    .insertParameterTypes(0, call.owner().asSymbol()));
        } else {
            code.with(element);
        }
    }
}
