package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.rows.Spool;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.Map;

/// Encodes and decodes the messages about the rows of large collections.
final class RowBodies {

    private RowBodies() {}

    static void writeReadRows(ReplicaRequest.ReadRows read, BytesWriter out) {
        Fields.writeRouting(read.routing(), out);
        Fields.writeKey(read.key(), out);
        Fields.writeAmount(read.step(), out);
        read.seen().writeTo(out);
        RowVersion known = read.known();
        Fields.writeFlag(known != null, out);
        if (known != null) {
            known.writeTo(out);
        }
    }

    static ReplicaRequest.ReadRows readReadRows(BytesReader in) {
        return new ReplicaRequest.ReadRows(
                Fields.readRouting(in),
                Fields.readKey(in),
                Fields.readAmount(in),
                VersionVector.readFrom(in),
                Fields.readFlag(in) ? RowVersion.readFrom(in) : null);
    }

    static void writeMergeRows(ReplicaRequest.MergeRows merge, BytesWriter out) {
        Fields.writeRouting(merge.routing(), out);
        Fields.writeKey(merge.key(), out);
        Fields.writeAmount(merge.step(), out);
        writeDelta(merge.delta(), out);
    }

    static ReplicaRequest.MergeRows readMergeRows(BytesReader in) {
        var merge = new ReplicaRequest.MergeRows(
                Fields.readRouting(in),
                Fields.readKey(in),
                Fields.readAmount(in),
                readDelta(in),
                ReplicaRequest.Merge.UNASKED);
        checkOwner(merge.delta(), merge.key());
        return merge;
    }

    private static void checkOwner(RowDelta delta, Key owner) {
        if (delta.rows().keySet().stream()
                .anyMatch(row -> !row.isElementRow() || !row.owner().equals(owner))) {
            throw new MalformedBytes("a row belongs to another collection");
        }
    }

    static void writeSpoolRows(ReplicaRequest.SpoolRows spool, BytesWriter out) {
        Fields.writeRouting(spool.routing(), out);
        Fields.writeKey(spool.key(), out);
        spool.spool().writeTo(out);
        Fields.writeAmount(spool.index(), out);
        writeDelta(spool.page(), out);
    }

    static ReplicaRequest.SpoolRows readSpoolRows(BytesReader in) {
        var spool = new ReplicaRequest.SpoolRows(
                Fields.readRouting(in),
                Fields.readKey(in),
                Spool.Id.readFrom(in),
                Fields.readAmount(in),
                readDelta(in),
                ReplicaRequest.Merge.UNASKED);
        checkOwner(spool.page(), spool.key());
        return spool;
    }

    static void writeSpoolHeld(ReplicaRequest.SpoolHeld held, BytesWriter out) {
        Fields.writeRouting(held.routing(), out);
        Fields.writeKey(held.key(), out);
        held.spool().writeTo(out);
        Fields.writeAmount(held.pages(), out);
        Fields.writeFlag(held.isMerging(), out);
    }

    static ReplicaRequest.SpoolHeld readSpoolHeld(BytesReader in) {
        return new ReplicaRequest.SpoolHeld(
                Fields.readRouting(in),
                Fields.readKey(in),
                Spool.Id.readFrom(in),
                Fields.readAmount(in),
                Fields.readFlag(in));
    }

    static void writeRowsHeld(ReplicaReply.RowsHeld held, BytesWriter out) {
        Fields.writeAmount(held.step(), out.i64(held.correlation()));
        held.version().writeTo(out);
        Fields.writeFlag(held.isBehind(), out);
        RowDelta page = held.page();
        Fields.writeFlag(page != null, out);
        if (page != null) {
            writeDelta(page, out);
        }
    }

    static ReplicaReply.RowsHeld readRowsHeld(BytesReader in) {
        return new ReplicaReply.RowsHeld(
                in.i64(),
                Fields.readAmount(in),
                RowVersion.readFrom(in),
                Fields.readFlag(in),
                Fields.readFlag(in) ? readDelta(in) : null);
    }

    private static void writeDelta(RowDelta delta, BytesWriter out) {
        Fields.writeObject(delta.head(), out);
        out.varint(delta.rows().size());
        delta.rows().forEach((key, row) -> {
            Fields.writeKey(key, out);
            Fields.writeObject(row, out);
        });
        Fields.writeDots(delta.applied(), out);
        delta.base().writeTo(out);
        delta.reached().writeTo(out);
        Fields.writeFlag(delta.hasMore(), out);
    }

    private static RowDelta readDelta(BytesReader in) {
        StoredObject head = Fields.readObject(in);
        Map<Key, StoredObject> rows = new LinkedHashMap<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            if (rows.put(Fields.readKey(in), Fields.readObject(in)) != null) {
                throw new MalformedBytes("a row is sent twice");
            }
        }
        return new RowDelta(
                head,
                rows,
                Fields.readDots(in),
                VersionVector.readFrom(in),
                VersionVector.readFrom(in),
                Fields.readFlag(in));
    }

    static void writeListElements(SyncRequest.ListElements list, BytesWriter out) {
        Fields.writeKey(list.key(), out.i64(list.correlation()).varint(list.partition()));
        list.common().writeTo(out);
    }

    static SyncRequest.ListElements readListElements(BytesReader in) {
        return new SyncRequest.ListElements(
                in.i64(), Fields.readPartition(in), Fields.readKey(in), PartitionClock.readFrom(in));
    }
}
