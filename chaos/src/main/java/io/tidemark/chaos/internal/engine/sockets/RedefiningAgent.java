package io.tidemark.chaos.internal.engine.sockets;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.Objects;

/** A Java agent that replaces one loaded class with bytes from its jar. It uses only the JDK, because the system's class loader loads it. */
public final class RedefiningAgent {
    static final String FOLDER = "tidemark-redefined/";

    private RedefiningAgent() {}

    public static void agentmain(String className, Instrumentation jvm)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        try (InputStream file = Objects.requireNonNull(ClassLoader.getSystemResourceAsStream(FOLDER + className))) {
            for (Class<?> loaded : jvm.getAllLoadedClasses()) {
                if (loaded.getName().equals(className)) {
                    jvm.redefineClasses(new ClassDefinition(loaded, file.readAllBytes()));
                }
            }
        }
    }
}
