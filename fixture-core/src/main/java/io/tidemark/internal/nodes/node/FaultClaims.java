package io.tidemark.internal.nodes.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Knows who has injected the faults that a node can only end together, so that the heal of one owner leaves those of the
 * others in force. Thread-safe.
 */
public final class FaultClaims {
    public static final String DISK = "disk";
    public static final String CLOCK = "clock";
    public static final String LISTENERS = "listeners";

    private final List<Claim> claims = new CopyOnWriteArrayList<>();

    private record Claim(Object owner, String part, Runnable inject) {}

    /** Notes a fault of a part of the node, with the way to inject it again. */
    public void add(Object owner, String part, Runnable inject) {
        claims.add(new Claim(owner, part, inject));
    }

    /** Notes that all faults of a part have ended. */
    public void clear(String part) {
        claims.removeIf(claim -> claim.part().equals(part));
    }

    public void clear() {
        claims.clear();
    }

    /** Ends all faults of a part, and injects those of other owners again. */
    public synchronized void end(Object owner, String part, Runnable endAll) {
        List<Claim> others = claims.stream()
                .filter(claim -> claim.part().equals(part) && !claim.owner().equals(owner))
                .toList();
        endAll.run();
        clear(part);
        for (Claim claim : others) {
            try {
                claim.inject().run();
                claims.add(claim);
            } catch (IllegalArgumentException e) {
                // The batch with a flipped bit is gone, and its fault with it.
            }
        }
    }
}
