package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply.Inspected;
import io.murmur.leaderless.antientropy.message.SyncReply.KeyExplained;
import io.murmur.leaderless.antientropy.message.SyncReply.KeyShown;
import io.murmur.leaderless.antientropy.message.SyncReply.KeysListed;
import io.murmur.leaderless.antientropy.message.SyncReply.KeysShown;
import io.murmur.leaderless.antientropy.message.SyncRequest.ExplainKey;
import io.murmur.leaderless.antientropy.message.SyncRequest.Inspect;
import io.murmur.leaderless.antientropy.message.SyncRequest.ListKeys;
import io.murmur.leaderless.antientropy.message.SyncRequest.ShowKey;
import io.murmur.leaderless.antientropy.message.SyncRequest.ShowKeys;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.event.Provenance;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;

/// Encodes the messages of audits (`murmur verify`) and of the scrub. Each body begins with the correlation, a number
/// that matches a reply to its request.
final class InspectionBodies {

    private static final int LISTED_KEY_BYTES_MIN = 10;
    private static final int FLAW_BYTES_MIN = 3;

    private InspectionBodies() {}

    static void writeListKeys(ListKeys request, BytesWriter out) {
        SyncBodies.writeSegments(request.segments(), out.i64(request.correlation()));
    }

    static ListKeys readListKeys(BytesReader in) {
        return new ListKeys(in.i64(), SyncBodies.readSegments(in));
    }

    static void writeKeysListed(KeysListed listed, BytesWriter out) {
        out.i64(listed.correlation()).varint(listed.keys().size());
        for (ListedKey key : listed.keys()) {
            out.varint(key.partition());
            Fields.writeKey(key.key(), out);
            out.i64(key.digest());
        }
    }

    static KeysListed readKeysListed(BytesReader in) {
        long correlation = in.i64();
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / LISTED_KEY_BYTES_MIN);
        List<ListedKey> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(new ListedKey(Fields.readPartition(in), Fields.readKey(in), in.i64()));
        }
        return new KeysListed(correlation, keys);
    }

    static void writeShowKey(ShowKey request, BytesWriter out) {
        Fields.writeKey(request.key(), out.i64(request.correlation()).varint(request.partition()));
    }

    static ShowKey readShowKey(BytesReader in) {
        return new ShowKey(in.i64(), Fields.readPartition(in), Fields.readKey(in));
    }

    static void writeKeyShown(KeyShown shown, BytesWriter out) {
        StoredObject object = shown.object();
        Fields.writeFlag(object != null, out.i64(shown.correlation()));
        if (object != null) {
            Fields.writeObject(object, out);
        }
        ClockList.write(List.of(shown.clock()), out);
    }

    static KeyShown readKeyShown(BytesReader in) {
        long correlation = in.i64();
        StoredObject object = Fields.readFlag(in) ? Fields.readObject(in) : null;
        return new KeyShown(correlation, object, readOneClock(in));
    }

    private static ReplicaClock readOneClock(BytesReader in) {
        List<ReplicaClock> clocks = ClockList.read(in);
        if (clocks.size() != 1) {
            throw new MalformedBytes("a key is shown with one clock, not " + clocks.size());
        }
        return clocks.getFirst();
    }

    static void writeShowKeys(ShowKeys request, BytesWriter out) {
        out.i64(request.correlation())
                .varint(request.partition())
                .varint(request.keys().size());
        request.keys().forEach(key -> Fields.writeKey(key, out));
        Fields.writeAmount(request.bytesMax(), out);
    }

    static ShowKeys readShowKeys(BytesReader in) {
        long correlation = in.i64();
        int partition = Fields.readPartition(in);
        List<Key> keys = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            keys.add(Fields.readKey(in));
        }
        return new ShowKeys(correlation, partition, keys, Fields.readAmount(in));
    }

    static void writeKeysShown(KeysShown shown, BytesWriter out) {
        out.i64(shown.correlation()).varint(shown.objects().size());
        shown.objects().forEach(object -> Fields.writeObject(object, out));
        SyncBodies.writeObjects(shown.heads(), out);
        Fields.writeFlag(shown.hasLostRows(), out);
        ClockList.write(List.of(shown.clock()), out);
    }

    static KeysShown readKeysShown(BytesReader in) {
        long correlation = in.i64();
        List<StoredObject> objects = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            objects.add(Fields.readObject(in));
        }
        return new KeysShown(correlation, objects, SyncBodies.readObjects(in), Fields.readFlag(in), readOneClock(in));
    }

    static void writeExplainKey(ExplainKey explain, BytesWriter out) {
        // The two requests have the same fields.
        writeShowKey(new ShowKey(explain.correlation(), explain.partition(), explain.key()), out);
    }

    static ExplainKey readExplainKey(BytesReader in) {
        ShowKey request = readShowKey(in);
        return new ExplainKey(request.correlation(), request.partition(), request.key());
    }

    static void writeKeyExplained(KeyExplained explained, BytesWriter out) {
        writeKeyShown(explained.shown(), out);
        Provenance provenance = explained.arrival();
        Fields.writeFlag(provenance != null, out);
        if (provenance != null) {
            provenance.writeTo(out);
        }
    }

    static KeyExplained readKeyExplained(BytesReader in) {
        return new KeyExplained(readKeyShown(in), Fields.readFlag(in) ? Provenance.readFrom(in) : null);
    }

    static void writeInspect(Inspect inspect, BytesWriter out) {
        out.i64(inspect.correlation()).varint(inspect.partition()).varint(inspect.segment());
        Fields.writeAmount(inspect.bytesMax(), out);
    }

    static Inspect readInspect(BytesReader in) {
        return new Inspect(
                in.i64(), Fields.readPartition(in), in.count(MerkleTree.SEGMENTS - 1), Fields.readAmount(in));
    }

    static void writeInspected(Inspected inspected, BytesWriter out) {
        out.i64(inspected.correlation()).varint(inspected.partition()).varint(inspected.nextSegment());
        Fields.writeAmount(inspected.rows(), out);
        out.varint(inspected.bytes()).varint(inspected.flaws().size());
        for (Flaw flaw : inspected.flaws()) {
            Codes.FLAW.write(flaw.kind(), out);
            out.varint(flaw.segment());
            Fields.writeFlag(flaw.key() != null, out);
            if (flaw.key() != null) {
                Fields.writeKey(flaw.key(), out);
            }
        }
    }

    static Inspected readInspected(BytesReader in) {
        long correlation = in.i64();
        int partition = Fields.readPartition(in);
        // The next segment may be one past the last segment.
        int nextSegment = in.count(MerkleTree.SEGMENTS);
        int rows = Fields.readAmount(in);
        long bytes = in.varint();
        int count = in.count(in.remaining() / FLAW_BYTES_MIN);
        List<Flaw> flaws = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Flaw.Kind kind = Codes.FLAW.read(in);
            int segment = in.count(MerkleTree.SEGMENTS - 1);
            flaws.add(new Flaw(kind, segment, Fields.readFlag(in) ? Fields.readKey(in) : null));
        }
        return new Inspected(correlation, partition, nextSegment, rows, bytes, flaws);
    }
}
