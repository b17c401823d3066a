package io.tidemark.chaos.gateway.sql;

import java.nio.ByteBuffer;
import java.util.List;

/** Reads the messages of a database's client, from the first byte of its login on. */
interface Protocol {
    /** Only this much of a message is kept and read. */
    int MOST_BYTES = 16_384;

    /**
     * Consumes as many bytes as it can. The next call gets the others again.
     *
     * @param isAnswered true if the database has sent something since the last call
     * @return the statements, without values, that the database now executes and answers
     */
    List<String> read(ByteBuffer bytes, boolean isAnswered);
}
