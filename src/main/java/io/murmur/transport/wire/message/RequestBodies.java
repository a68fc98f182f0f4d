package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaRequest.BatchChange;
import io.murmur.leaderless.replica.message.ReplicaRequest.Count;
import io.murmur.leaderless.replica.message.ReplicaRequest.FallbackVote;
import io.murmur.leaderless.replica.message.ReplicaRequest.FillVoid;
import io.murmur.leaderless.replica.message.ReplicaRequest.Inherit;
import io.murmur.leaderless.replica.message.ReplicaRequest.ListRows;
import io.murmur.leaderless.replica.message.ReplicaRequest.Merge;
import io.murmur.leaderless.replica.message.ReplicaRequest.MergeChange;
import io.murmur.leaderless.replica.message.ReplicaRequest.Purge;
import io.murmur.leaderless.replica.message.ReplicaRequest.PurgeBatch;
import io.murmur.leaderless.replica.message.ReplicaRequest.PurgeBatchVote;
import io.murmur.leaderless.replica.message.ReplicaRequest.PurgeVote;
import io.murmur.leaderless.replica.message.ReplicaRequest.Read;
import io.murmur.leaderless.replica.message.ReplicaRequest.ReadAfter;
import io.murmur.leaderless.replica.message.ReplicaRequest.ReadClock;
import io.murmur.leaderless.replica.message.ReplicaRequest.Recall;
import io.murmur.leaderless.replica.message.ReplicaRequest.VoidVote;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Encodes the requests to leaderless replicas. Each body begins with the routing: the correlation that matches the
/// reply to the request, the partition, and the epoch.
final class RequestBodies {

    private RequestBodies() {}

    static void writeRecall(Recall recall, BytesWriter out) {
        Fields.writeRouting(recall.routing(), out);
        Fields.writeKey(recall.key(), out);
        recall.operation().writeTo(out);
    }

    static Recall readRecall(BytesReader in) {
        return new Recall(Fields.readRouting(in), Fields.readKey(in), OperationId.readFrom(in));
    }

    static void writeMerge(Merge merge, BytesWriter out) {
        Fields.writeRouting(merge.routing(), out);
        Fields.writeKey(merge.key(), out);
        Fields.writeObject(merge.object(), out);
        Fields.writeDots(merge.applied(), out);
    }

    static Merge readMerge(BytesReader in) {
        return new Merge(Fields.readRouting(in), Fields.readKey(in), Fields.readObject(in), Fields.readDots(in));
    }

    static void writeMergeChange(MergeChange merge, BytesWriter out) {
        Fields.writeRouting(merge.routing(), out);
        Fields.writeKey(merge.key(), out);
        merge.before().writeTo(out);
        Fields.writeObject(merge.change(), out);
        Fields.writeDots(merge.applied(), out);
    }

    static MergeChange readMergeChange(BytesReader in) {
        Routing routing = Fields.readRouting(in);
        Key key = Fields.readKey(in);
        VersionVector earlierContext = VersionVector.readFrom(in);
        StoredObject change = Fields.readObject(in);
        if (!change.context().dominates(earlierContext)) {
            throw new MalformedBytes("the context of a change does not cover its earlier context: " + earlierContext);
        }
        return new MergeChange(routing, key, earlierContext, change, Fields.readDots(in));
    }

    /// A refill is local to a node, so the message has no field for it.
    static void writeInherit(Inherit inherit, BytesWriter out) {
        Fields.writeRouting(inherit.routing(), out);
        inherit.bounds().writeTo(out);
        out.varint(inherit.sources());
    }

    static Inherit readInherit(BytesReader in) {
        return new Inherit(
                Fields.readRouting(in),
                OperationBounds.readFrom(in),
                in.count(Integer.MAX_VALUE),
                /* isRefill= */ false);
    }

    static void writeFillVoid(FillVoid fill, BytesWriter out) {
        Fields.writeRouting(fill.routing(), out);
        writeRange(fill.actor(), fill.from(), fill.to(), out);
    }

    static FillVoid readFillVoid(BytesReader in) {
        Routing routing = Fields.readRouting(in);
        ActorId actor = ActorId.readFrom(in);
        long from = in.varint();
        return new FillVoid(routing, actor, from, readRangeEnd(from, in));
    }

    /// Writes a range of a writer's void counters, which are counters for which no event exists.
    private static void writeRange(ActorId actor, long from, long to, BytesWriter out) {
        actor.writeTo(out);
        out.varint(from).varint(to);
    }

    private static long readRangeEnd(long from, BytesReader in) {
        long to = in.varint();
        if (from <= 0 || to < from) {
            throw new MalformedBytes("a range of void counters extends from " + from + " to " + to);
        }
        return to;
    }

    static void writeVoidVote(VoidVote vote, BytesWriter out) {
        Fields.writeRouting(vote.routing(), out);
        writeRange(vote.actor(), vote.from(), vote.to(), out);
    }

    static VoidVote readVoidVote(BytesReader in) {
        Routing routing = Fields.readRouting(in);
        ActorId actor = ActorId.readFrom(in);
        long from = in.varint();
        return new VoidVote(routing, actor, from, readRangeEnd(from, in));
    }

    static void writePurgeVote(PurgeVote vote, BytesWriter out) {
        Fields.writeRouting(vote.routing(), out);
        Fields.writeKey(vote.key(), out);
        out.i64(vote.digest());
    }

    static PurgeVote readPurgeVote(BytesReader in) {
        return new PurgeVote(Fields.readRouting(in), Fields.readKey(in), in.i64());
    }

    static void writePurge(Purge purge, BytesWriter out) {
        Fields.writeRouting(purge.routing(), out);
        Fields.writeKey(purge.key(), out);
        out.i64(purge.digest());
    }

    static Purge readPurge(BytesReader in) {
        return new Purge(Fields.readRouting(in), Fields.readKey(in), in.i64());
    }

    static void writeBatchChange(BatchChange batch, BytesWriter out) {
        Fields.writeRouting(batch.routing(), out);
        out.varint(batch.keys().size());
        for (DeletedKey key : batch.keys()) {
            Fields.writeKey(key.key(), out);
            out.i64(key.digest());
        }
    }

    static void writeFallbackVote(FallbackVote vote, BytesWriter out) {
        writeBatchChange(vote, out);
        vote.history().writeTo(out);
    }

    static FallbackVote readFallbackVote(BytesReader in) {
        return new FallbackVote(Fields.readRouting(in), readDeletedKeys(in), PartitionClock.readFrom(in));
    }

    static PurgeBatchVote readPurgeBatchVote(BytesReader in) {
        return new PurgeBatchVote(Fields.readRouting(in), readDeletedKeys(in));
    }

    static PurgeBatch readPurgeBatch(BytesReader in) {
        return new PurgeBatch(Fields.readRouting(in), readDeletedKeys(in));
    }

    private static List<DeletedKey> readDeletedKeys(BytesReader in) {
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / Long.BYTES);
        List<DeletedKey> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new DeletedKey(Fields.readKey(in), in.i64()));
        }
        return keys;
    }

    static void writeRead(Read read, BytesWriter out) {
        Fields.writeRouting(read.routing(), out);
        Fields.writeKey(read.key(), out);
        Fields.writeAmount(read.fullBytesMax(), out);
    }

    static Read readRead(BytesReader in) {
        return new Read(Fields.readRouting(in), Fields.readKey(in), Fields.readAmount(in));
    }

    static void writeReadAfter(ReadAfter read, BytesWriter out) {
        Fields.writeRouting(read.routing(), out);
        Fields.writeKey(read.key(), out);
        Fields.writeAmount(read.fullBytesMax(), out);
        read.seen().writeTo(out);
    }

    static ReadAfter readReadAfter(BytesReader in) {
        return new ReadAfter(
                Fields.readRouting(in), Fields.readKey(in), Fields.readAmount(in), VersionVector.readFrom(in));
    }

    static void writeListRows(ListRows list, BytesWriter out) {
        Fields.writeRouting(list.routing(), out);
        out.i64(list.fromHash());
        Fields.writeAmount(list.limit(), out);
        out.i64(list.wallMillis());
        Fields.writeDatabase(list.database(), out);
    }

    static ListRows readListRows(BytesReader in) {
        return new ListRows(Fields.readRouting(in), in.i64(), Fields.readAmount(in), in.i64(), Fields.readDatabase(in));
    }

    static void writeReadClock(ReadClock read, BytesWriter out) {
        Fields.writeRouting(read.routing(), out);
    }

    static ReadClock readReadClock(BytesReader in) {
        return new ReadClock(Fields.readRouting(in));
    }

    static void writeCount(Count count, BytesWriter out) {
        Fields.writeRouting(count.routing(), out);
    }

    static Count readCount(BytesReader in) {
        return new Count(Fields.readRouting(in));
    }
}
