package io.tidemark.broker.api.records;

import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.replication.AppendQueue;
import io.tidemark.broker.time.Loop;
import java.util.Iterator;
import java.util.List;

/** A produce request that waits for a slow disk at each of its partitions in turn, before it is handled as usual. */
final class WaitingProduce {

    private final Iterator<AppendQueue> queues;
    private final Loop loop;
    private final Runnable work;

    WaitingProduce(ProduceRequest request, List<AppendQueue> queues, Loop loop, Runnable work) {
        this.queues = queues.iterator();
        this.loop = loop;
        this.work = work;
        // The frame is released now. Unlike a retained one, a copy cannot leak if the node ends during the wait.
        request.topicData().forEach(topic -> topic.partitionData().forEach(data -> {
            if (data.records() instanceof BufferRecords records) {
                data.setRecords(new BufferRecords(Unpooled.copiedBuffer(records.toByteBuf())));
            }
        }));
    }

    void proceed() {
        AppendQueue queue = queues.next();
        // A task for each partition keeps the stack flat.
        queue.whenWritable(queues.hasNext() ? () -> loop.execute(this::proceed) : work);
    }
}
