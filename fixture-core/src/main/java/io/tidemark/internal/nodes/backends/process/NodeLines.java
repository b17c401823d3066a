package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.faults.event.NodeEvent.LineLogged;
import io.tidemark.broker.journal.NodeJournal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** Passes the lines that a node logs in its process to the log of this JVM, where a node in this JVM would log them. */
final class NodeLines {
    private static final String LOGGER_PREFIX = "io.tidemark.broker.";

    private NodeLines() {}

    static void log(String node, LineLogged line) {
        Logger logger = LoggerFactory.getLogger(LOGGER_PREFIX + line.source());
        MDC.put(NodeJournal.NODE_KEY, node);
        switch (line.level()) {
            case "ERROR" -> logger.error(line.message());
            case "WARN" -> logger.warn(line.message());
            default -> logger.info(line.message());
        }
        MDC.remove(NodeJournal.NODE_KEY);
    }
}
