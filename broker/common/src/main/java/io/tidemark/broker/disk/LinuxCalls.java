package io.tidemark.broker.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The functions of the C library that control the page cache on 64-bit Linux. They behave as their manual pages say; if
 * a function fails with an {@code errno}, an {@link IOException} is thrown. Safe from any thread.
 *
 * <p>Java prints a warning when the first of them is linked, unless the user allows that with {@code --enable-native-access}.
 */
final class LinuxCalls {
    /** Opens for reading; child processes do not inherit the descriptor. */
    private static final int O_RDONLY_O_CLOEXEC = 0x80000;

    private static final int PROT_READ = 1;
    private static final int MAP_SHARED = 1;
    private static final int POSIX_FADV_DONTNEED = 4;

    private final CFunction open = CFunction.link("open", JAVA_INT, ADDRESS, JAVA_INT);
    private final CFunction close = CFunction.link("close", JAVA_INT, JAVA_INT);
    private final CFunction fadvise =
            CFunction.link("posix_fadvise", JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private final CFunction mmap =
            CFunction.link("mmap", JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG);
    private final CFunction munmap = CFunction.link("munmap", JAVA_INT, JAVA_LONG, JAVA_LONG);
    private final CFunction mincore = CFunction.link("mincore", JAVA_INT, JAVA_LONG, JAVA_LONG, ADDRESS);
    private final CFunction getpagesize = CFunction.link("getpagesize", JAVA_INT);

    private LinuxCalls() {}

    /**
     * Links the functions.
     *
     * @throws UnsupportedOperationException if this process cannot call them; the message says what to do
     */
    static LinuxCalls find(Platform platform) {
        String notAvailable = "Page cache control is not available on " + platform + ": ";
        if (!platform.isLinuxOf64Bits()) {
            throw new UnsupportedOperationException(notAvailable + "it needs 64-bit Linux");
        }
        try {
            return new LinuxCalls();
        } catch (IllegalCallerException e) {
            throw new UnsupportedOperationException(
                    notAvailable + "native access is denied; run with --enable-native-access=ALL-UNNAMED", e);
        }
    }

    /** Returns the size of a memory page in bytes. */
    int getpagesize() throws IOException {
        return (int) getpagesize.call();
    }

    /** Opens a file for reading and returns its descriptor. */
    int open(String path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return (int) open.call(arena.allocateFrom(path), O_RDONLY_O_CLOEXEC);
        }
    }

    void close(int descriptor) throws IOException {
        close.call(descriptor);
    }

    /** Evicts all clean pages of a file from the page cache. */
    void fadviseDontNeed(int descriptor) throws IOException {
        int error = (int) fadvise.call(descriptor, 0L, 0L, POSIX_FADV_DONTNEED);
        if (error != 0) {
            throw fadvise.failure(error);
        }
    }

    /** Maps a part of a file for reading and returns the address. */
    long mmap(int descriptor, long position, long bytes) throws IOException {
        return mmap.call(0L, bytes, PROT_READ, MAP_SHARED, descriptor, position);
    }

    void munmap(long address, long bytes) throws IOException {
        munmap.call(address, bytes);
    }

    /**
     * @param pages a direct buffer with one byte per page of the mapping; the lowest bit is set if the page is in
     *     memory
     */
    void mincore(long address, long bytes, ByteBuffer pages) throws IOException {
        mincore.call(address, bytes, MemorySegment.ofBuffer(pages));
    }

    /** @param handle takes the memory for {@code errno} before the arguments of the function */
    private record CFunction(String name, MethodHandle handle) {
        /** Links it as variadic without further arguments, which {@code open} needs and which changes nothing for the others. */
        @SuppressWarnings("restricted")
        static CFunction link(String name, MemoryLayout result, MemoryLayout... parameters) {
            Linker linker = Linker.nativeLinker();
            return new CFunction(
                    name,
                    linker.downcallHandle(
                            linker.defaultLookup().findOrThrow(name),
                            FunctionDescriptor.of(result, parameters),
                            Linker.Option.captureCallState("errno"),
                            Linker.Option.firstVariadicArg(parameters.length)));
        }

        long call(Object... arguments) throws IOException {
            try (Arena arena = Arena.ofConfined()) {
                // On Linux, the state of a call has only errno.
                MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
                List<Object> all = new ArrayList<>(List.of(arguments));
                all.addFirst(errno);
                long result = invoke(all);
                if (result == -1) {
                    throw failure(errno.get(JAVA_INT, 0));
                }
                return result;
            }
        }

        private long invoke(List<Object> arguments) {
            try {
                return ((Number) handle.invokeWithArguments(arguments)).longValue();
            } catch (RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(name + " failed unexpectedly", e);
            }
        }

        IOException failure(int errno) {
            return new IOException(name + " failed with errno " + errno);
        }
    }
}
