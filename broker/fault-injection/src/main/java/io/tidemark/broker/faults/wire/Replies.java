package io.tidemark.broker.faults.wire;

import io.tidemark.broker.faults.control.BrokerCommand.TakeSnapshot;
import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.control.NodeReport;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;

/**
 * The encodings of the replies at one end of a connection. A snapshot leaves out the metadata if that is the same as in the snapshot
 * before it, so each reply must be read, in the order in which they were written. One thread at a time may write or read.
 */
public final class Replies {
    private final Encoding<NodeReport> snapshots = ReportEncoding.node(Encoding.of(this::write, this::read));
    private MetadataReport last = MetadataReport.EMPTY;

    /** Returns the encoding of a command's reply. */
    @SuppressWarnings("unchecked") // that command declares this type
    public <R> Encoding<R> to(NodeCommand<R> command) {
        return command instanceof TakeSnapshot ? (Encoding<R>) snapshots : CommandEncoding.replyTo(command);
    }

    @SuppressWarnings("ReferenceEquality") // a node reports the same object until its metadata changes
    private void write(MessageWriter out, MetadataReport metadata) {
        out.writeBoolean(metadata != last);
        if (metadata != last) {
            ReportEncoding.METADATA.write(out, metadata);
            last = metadata;
        }
    }

    private MetadataReport read(MessageReader in) {
        if (Encodings.BOOLEAN.read(in)) {
            last = ReportEncoding.METADATA.read(in);
        }
        return last;
    }
}
