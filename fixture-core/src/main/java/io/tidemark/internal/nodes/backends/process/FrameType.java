package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;

/** The first byte of a frame between a test and the process of a node. Most frames then have the id of an exchange. */
enum FrameType {
    /** To the node: a command. */
    COMMAND,
    /** To the node: a {@link NodeStep} with its seed. */
    STEP,
    /** To the node: the answer to a question. */
    ANSWER,
    /** To the test: the reply to a command or step. */
    REPLY,
    /** To the test: why a command or step has failed. */
    FAILURE,
    /** To the test: a question. */
    QUESTION,
    /** To the test: an event, without an id. */
    EVENT;

    MessageWriter frame() {
        MessageWriter frame = new MessageWriter();
        frame.writeByte(ordinal());
        return frame;
    }

    MessageWriter frame(long id) {
        MessageWriter frame = frame();
        frame.writeLong(id);
        return frame;
    }

    static FrameType of(MessageReader frame) {
        int type = frame.readByte("frame type");
        if (type < 0 || type >= values().length) {
            throw new InvalidMessageException("Unknown frame type [" + type + "]");
        }
        return values()[type];
    }
}
