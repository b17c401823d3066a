package io.tidemark.chaos.internal.engine.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the operating system which TCP sockets there are, and which process has each. */
sealed interface SocketTable {
    /**
     * @param remotePort 0 if it listens
     * @param owner a value that {@link #ownersAmong} returns for its process
     */
    record Socket(int localPort, int remotePort, String owner) {
        boolean isListening() {
            return remotePort == 0;
        }
    }

    static SocketTable ofThisSystem() {
        return File.separatorChar == '\\' ? new Netstat() : Files.isReadable(Proc.OF_IPV4) ? new Proc() : new Lsof();
    }

    List<Socket> read() throws IOException;

    /** Returns the owners of the sockets that these processes have. */
    default Set<String> ownersAmong(Set<Long> processIds) {
        return processIds.stream().map(String::valueOf).collect(Collectors.toSet());
    }

    /** Returns the files of this name in the folders in which this JVM holds a file open. */
    List<Path> heldBeside(String name) throws IOException;

    /** Linux. */
    record Proc() implements SocketTable {
        private static final Path OF_IPV4 = Path.of("/proc/net/tcp");
        private static final Path OF_IPV6 = Path.of("/proc/net/tcp6");

        /** Both ports and the inode of a socket in the state 01, which is ESTABLISHED, or 0A, which is LISTEN. */
        private static final Pattern ROW =
                Pattern.compile(":(\\p{XDigit}{4}) \\p{XDigit}+:(\\p{XDigit}{4}) 0[1A](?: +\\S+){5} +(\\d+)");

        @Override
        public List<Socket> read() throws IOException {
            String ofIpv6 = Files.isReadable(OF_IPV6) ? Files.readString(OF_IPV6, ISO_8859_1) : "";
            return ROW.matcher(Files.readString(OF_IPV4, ISO_8859_1) + ofIpv6)
                    .results()
                    .map(row -> new Socket(
                            Integer.parseInt(row.group(1), 16),
                            Integer.parseInt(row.group(2), 16),
                            "socket:[" + row.group(3) + "]"))
                    .toList();
        }

        @Override
        public Set<String> ownersAmong(Set<Long> processIds) {
            return processIds.stream().flatMap(Proc::openIn).map(Path::toString).collect(Collectors.toSet());
        }

        @Override
        public List<Path> heldBeside(String name) {
            return siblings(openIn(ProcessHandle.current().pid()), name);
        }

        private static Stream<Path> openIn(long processId) {
            return filesIn(new File("/proc/" + processId + "/fd")).flatMap(descriptor -> {
                try {
                    return Stream.of(Files.readSymbolicLink(descriptor.toPath()));
                } catch (IOException closedMeanwhile) {
                    return Stream.empty();
                }
            });
        }
    }

    /** macOS and the BSDs. It shows only the processes of this user. */
    record Lsof() implements SocketTable {
        private static final Pattern NAME = Pattern.compile("n\\S*?:(\\d+)(?:->\\S*:(\\d+))?");

        @Override
        public List<Socket> read() throws IOException {
            return parse(lsof("-iTCP", "-sTCP:LISTEN,ESTABLISHED"));
        }

        /** A line with the id of a process stands before those with the names of its sockets. */
        static List<Socket> parse(String output) {
            List<Socket> sockets = new ArrayList<>();
            String owner = "";
            for (String line : output.lines().toList()) {
                Matcher name = NAME.matcher(line);
                if (line.startsWith("p")) {
                    owner = line.substring(1);
                } else if (name.matches()) {
                    sockets.add(new Socket(
                            Integer.parseInt(name.group(1)),
                            Integer.parseInt(Objects.requireNonNullElse(name.group(2), "0")),
                            owner));
                }
            }
            return sockets;
        }

        @Override
        public List<Path> heldBeside(String name) throws IOException {
            return siblings(
                    lsof("-a", "-d0-999999", "-p" + ProcessHandle.current().pid())
                            .lines()
                            .filter(line -> line.startsWith("n/"))
                            .map(line -> Path.of(line.substring(1))),
                    name);
        }

        private static String lsof(String... selection) throws IOException {
            // The PATH of a build may lack the folder in which macOS has it.
            String program = Files.isExecutable(Path.of("/usr/sbin/lsof")) ? "/usr/sbin/lsof" : "lsof";
            return outputOf(Stream.concat(Stream.of(program, "-nPw", "-Fpn"), Stream.of(selection))
                    .toList());
        }
    }

    /** Windows. */
    record Netstat() implements SocketTable {
        /** Both ports and the process. The state between them is in the user's language. */
        private static final Pattern ROW = Pattern.compile("(?m)^ *TCP +\\S+:(\\d+) +\\S+:(\\d+) .* ([1-9]\\d*) *$");

        @Override
        public List<Socket> read() throws IOException {
            return parse(outputOf(List.of("netstat", "-ano")));
        }

        static List<Socket> parse(String output) {
            return ROW.matcher(output)
                    .results()
                    .map(row ->
                            new Socket(Integer.parseInt(row.group(1)), Integer.parseInt(row.group(2)), row.group(3)))
                    .toList();
        }

        /** Windows does not list the open files, so it looks for one that this JVM has locked in a temporary folder. */
        @Override
        public List<Path> heldBeside(String name) {
            return siblings(
                    filesIn(new File(System.getProperty("java.io.tmpdir")))
                            .filter(folder -> new File(folder, name).isFile())
                            .flatMap(SocketTable::filesIn)
                            .map(File::toPath)
                            .filter(Netstat::isLockedByThisJvm),
                    name);
        }

        private static boolean isLockedByThisJvm(Path file) {
            try (FileChannel channel = FileChannel.open(file)) {
                // No program uses the last possible byte, so this lock disturbs nobody.
                channel.tryLock(Long.MAX_VALUE - 1, 1, true);
                return false;
            } catch (OverlappingFileLockException e) {
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    private static Stream<File> filesIn(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static List<Path> siblings(Stream<Path> files, String name) {
        return files.filter(Path::isAbsolute)
                .map(file -> file.resolveSibling(name))
                .distinct()
                .filter(Files::isReadable)
                .toList();
    }

    private static String outputOf(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            return new String(output.readAllBytes(), ISO_8859_1);
        } finally {
            process.destroy();
        }
    }
}
