package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.IdKind;

/**
 * What has no bearing on whether an application is correct.
 *
 * @param oldRows the rows that the table of the effects has from earlier days
 * @param workMs the time for one order
 * @param status with which the HTTP service answers a charge
 */
record Surroundings(
        IdKind ids,
        Naming names,
        int oldRows,
        long workMs,
        boolean hasEqualAmounts,
        int status,
        Encoding encoding,
        Route route) {
    /** How it reaches the quotes and the archive. A model has no sockets, so there all requests pass the proxy. */
    enum Route {
        PROXY,
        /** Over HTTP, past the proxy, in the thread of the listener. */
        URL_CONNECTION,
        /** The same in the threads of the JDK's client. */
        HTTP_CLIENT
    }

    Surroundings(IdKind ids, Naming names, int oldRows, long workMs, boolean hasEqualAmounts, int status) {
        this(ids, names, oldRows, workMs, hasEqualAmounts, status, Encoding.JSON, Route.PROXY);
    }

    Surroundings with(Encoding other, IdKind otherIds) {
        return new Surroundings(otherIds, names, oldRows, workMs, hasEqualAmounts, status, other, route);
    }

    Surroundings with(Route other) {
        return new Surroundings(ids, names, oldRows, workMs, hasEqualAmounts, status, encoding, other);
    }

    Surroundings with(Naming other) {
        return new Surroundings(ids, other, oldRows, workMs, hasEqualAmounts, status, encoding, route);
    }

    Surroundings withOldRows(int count) {
        return new Surroundings(ids, names, count, workMs, hasEqualAmounts, status, encoding, route);
    }

    Surroundings withWorkMs(long timeMs) {
        return new Surroundings(ids, names, oldRows, timeMs, hasEqualAmounts, status, encoding, route);
    }
}
