package io.tidemark.chaos.gateway.sql;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Version 3 of PostgreSQL's protocol, with simple and extended queries. Logins and parameters are skipped. */
final class PostgresProtocol implements Protocol {
    private static final int SSL_REQUEST = 80_877_103;
    private static final int GSS_REQUEST = 80_877_104;
    private static final int HEADER_BYTES = 5;

    private final Map<String, String> prepared = new HashMap<>();
    private final Map<String, String> portals = new HashMap<>();
    private final Set<String> beforeSync = new LinkedHashSet<>();
    private String lastQuery = "";
    private int bytesToSkip;

    PostgresProtocol(int loginBytes) {
        bytesToSkip = loginBytes;
    }

    static boolean isLogin(int length, int version) {
        return length > 8 && length < MOST_BYTES && version >>> 8 == 0x300;
    }

    static boolean asksForEncryption(int length, int code) {
        return length == 8 && (code == SSL_REQUEST || code == GSS_REQUEST);
    }

    @Override
    public List<String> read(ByteBuffer bytes, boolean isAnswered) {
        List<String> executed = new ArrayList<>();
        while (true) {
            int skipped = Math.min(bytesToSkip, bytes.remaining());
            bytesToSkip -= skipped;
            int start = bytes.position() + skipped;
            if (bytes.position(start).remaining() < HEADER_BYTES) {
                return executed;
            }
            int length = Math.max(Integer.BYTES, bytes.getInt(start + 1)) - Integer.BYTES;
            int kept = Math.min(length, MOST_BYTES);
            if (bytes.remaining() < HEADER_BYTES + kept) {
                return executed;
            }
            onMessage((char) bytes.get(start), bytes.slice(start + HEADER_BYTES, kept), executed);
            bytes.position(start + HEADER_BYTES);
            bytesToSkip = length;
        }
    }

    private void onMessage(char type, ByteBuffer body, List<String> executed) {
        switch (type) {
            case 'Q' -> { // Query
                lastQuery = Statements.withoutValues(text(body));
                executed.add(lastQuery);
            }
            case 'c' -> executed.add(lastQuery); // CopyDone
            case 'P' -> prepared.put(text(body), Statements.withoutValues(text(body))); // Parse
            case 'B' -> portals.put(text(body), prepared.getOrDefault(text(body), "?")); // Bind
            case 'E' -> beforeSync.add(portals.getOrDefault(text(body), "?")); // Execute
            case 'C' -> (body.hasRemaining() && body.get() == 'S' ? prepared : portals).remove(text(body)); // Close
            case 'S', 'H' -> { // Sync, Flush
                executed.addAll(beforeSync);
                beforeSync.clear();
            }
            default -> {}
        }
    }

    private static String text(ByteBuffer body) {
        int start = body.position();
        int length = 0;
        while (body.hasRemaining() && body.get() != 0) {
            length++;
        }
        return StandardCharsets.UTF_8.decode(body.slice(start, length)).toString();
    }
}
