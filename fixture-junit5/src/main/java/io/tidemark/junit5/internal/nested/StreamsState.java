package io.tidemark.junit5.internal.nested;

import io.tidemark.broker.disk.FileTree;
import io.tidemark.junit5.internal.bytecode.ClassFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Gives Kafka Streams an empty folder for its state in each repetition of a test. The application of the first run may still lock the
 * folder that {@code state.dir} names, and its stores belong to another cluster. Thread-safe.
 */
public final class StreamsState {
    private static final String DIRECTORY = "org/apache/kafka/streams/processor/internals/StateDirectory";

    private final Map<String, Path> folders = new HashMap<>();

    /** The changed class calls the copy of this method in its own loader, which shares only types of the JDK with the first run. */
    @SuppressWarnings("unchecked")
    public static String inPlaceOf(String configured) {
        return ((UnaryOperator<String>) StreamsState.class.getClassLoader()).apply(configured);
    }

    synchronized String folderFor(String configured) {
        return folders.computeIfAbsent(configured, first -> {
                    try {
                        return Files.createTempDirectory("tidemark-streams-");
                    } catch (IOException e) {
                        throw new UncheckedIOException("Cannot create a folder for the state of Kafka Streams", e);
                    }
                })
                .toString();
    }

    synchronized void delete() {
        for (Path folder : folders.values()) {
            try {
                FileTree.delete(folder);
            } catch (IOException e) {
                // On Windows, an application that the test has not closed keeps its files. That changes no result.
                LoggerFactory.getLogger(StreamsState.class).warn("Cannot delete {}", folder, e);
            }
        }
        folders.clear();
    }

    /** Changes the one class that reads {@code state.dir}, so that the value passes {@link #inPlaceOf}. */
    static byte[] rewrite(byte[] classFile) {
        return ClassFiles.parse(classFile).thisClass().name().equalsString(DIRECTORY)
                ? ClassFiles.rewrite(classFile, _ -> CodeTransform.ofStateful(Reads::new))
                : classFile;
    }

    private static final class Reads implements CodeTransform {
        private boolean isStateDir;

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
            if (element instanceof LoadConstantInstruction constant) {
                isStateDir = constant.constantEntry() instanceof StringEntry text && text.equalsString("state.dir");
            } else if (element instanceof InvokeInstruction call) {
                if (isStateDir && call.name().equalsString("getString")) {
                    code.invokestatic(ClassDesc.of(StreamsState.class.getName()), "inPlaceOf", call.typeSymbol());
                }
                isStateDir = false;
            }
        }
    }
}
