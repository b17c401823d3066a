package io.tidemark.internal.nodes.ports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads from the system's table of TCP sockets which of them wait for the answer to a SYN. No listener can see these. */
final class PendingConnects {
    private static final Path OF_IPV4 = Path.of("/proc/net/tcp");
    private static final Path OF_IPV6 = Path.of("/proc/net/tcp6");

    /** The local and the remote port of a socket in the state 02, which is SYN_SENT. */
    private static final Pattern IN_PROC = Pattern.compile(":(\\p{XDigit}{4}) \\p{XDigit}+:(\\p{XDigit}{4}) 02 ");

    /** macOS and the BSDs write a dot before the port. */
    private static final Pattern IN_NETSTAT = Pattern.compile("[.:](\\d{1,5}) +\\S+[.:](\\d{1,5}) +SYN_SENT");

    private PendingConnects() {}

    /** Returns the local ports of the sockets that are connecting to a port. */
    static Set<Integer> to(int port) throws IOException {
        if (!Files.isReadable(OF_IPV4)) {
            return inNetstat(netstat(), port);
        }
        String ofIpv6 = Files.isReadable(OF_IPV6) ? Files.readString(OF_IPV6, ISO_8859_1) : "";
        return find(IN_PROC, 16, Files.readString(OF_IPV4, ISO_8859_1) + ofIpv6, port);
    }

    static Set<Integer> inNetstat(String output, int port) {
        return find(IN_NETSTAT, 10, output, port);
    }

    private static String netstat() throws IOException {
        Process netstat =
                new ProcessBuilder("netstat", "-an").redirectErrorStream(true).start();
        try (InputStream output = netstat.getInputStream()) {
            return new String(output.readAllBytes(), ISO_8859_1);
        } finally {
            netstat.destroy();
        }
    }

    private static Set<Integer> find(Pattern socket, int radix, String table, int port) {
        return socket.matcher(table)
                .results()
                .filter(found -> Integer.parseInt(found.group(2), radix) == port)
                .map(found -> Integer.parseInt(found.group(1), radix))
                .collect(Collectors.toSet());
    }
}
