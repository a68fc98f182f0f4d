package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncMessage.Announced;
import io.murmur.leaderless.antientropy.message.SyncMessage.Pulled;
import io.murmur.leaderless.antientropy.message.SyncMessage.Unpushed;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncReply.ClocksShown;
import io.murmur.leaderless.antientropy.message.SyncReply.Declined;
import io.murmur.leaderless.antientropy.message.SyncReply.HoldingsListed;
import io.murmur.leaderless.antientropy.message.SyncReply.HoldingsSketched;
import io.murmur.leaderless.antientropy.message.SyncReply.MissingSent;
import io.murmur.leaderless.antientropy.message.SyncReply.ObjectsSent;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.antientropy.message.SyncRequest.DescribeHoldings;
import io.murmur.leaderless.antientropy.message.SyncRequest.SendMissing;
import io.murmur.leaderless.antientropy.message.SyncRequest.SendObjects;
import io.murmur.leaderless.antientropy.message.SyncRequest.ShowClocks;
import io.murmur.leaderless.merkle.ItemList;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.merkle.Sketch;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// Encodes the messages of anti-entropy, with which replicas compare their data and fetch missing writes. Each body
/// begins with the correlation, a number that matches a reply to its request.
final class SyncBodies {

    private static final int SCOPE_SHARED = 1;
    private static final int SCOPE_SEGMENTS = 2;
    private static final int SCOPE_KEYS = 3;
    private static final int SEGMENT_BYTES_MIN = 2;
    private static final int OBJECT_BYTES_MIN = 3;

    private SyncBodies() {}

    static void writeAnnounced(Announced announced, BytesWriter out) {
        out.i64(announced.correlation()).i64(announced.sum()).varint(announced.applied());
    }

    static Announced readAnnounced(BytesReader in) {
        return new Announced(in.i64(), in.i64(), in.varint());
    }

    static void writeUnpushed(Unpushed unpushed, BytesWriter out) {
        writePartitions(unpushed.partitions(), out.i64(unpushed.correlation()));
    }

    static Unpushed readUnpushed(BytesReader in) {
        return new Unpushed(in.i64(), readPartitions(in));
    }

    static void writePulled(Pulled pulled, BytesWriter out) {
        out.i64(pulled.correlation());
    }

    static Pulled readPulled(BytesReader in) {
        return new Pulled(in.i64());
    }

    static void writeDescribeHoldings(DescribeHoldings request, BytesWriter out) {
        out.i64(request.correlation());
        Fields.writeAmount(request.symbols(), out);
        switch (request.scope()) {
            case Scope.Shared(var peer) -> out.u8(SCOPE_SHARED).i64(peer.bits());
            case Scope.Segments(var partitions) -> writePartitions(partitions, out.u8(SCOPE_SEGMENTS));
            case Scope.Keys(var segments) -> writeSegments(segments, out.u8(SCOPE_KEYS));
        }
    }

    static DescribeHoldings readDescribeHoldings(BytesReader in) {
        long correlation = in.i64();
        int symbols = in.count(Sketch.SYMBOLS_MAX);
        int scopeTag = in.u8();
        Scope scope = switch (scopeTag) {
            case SCOPE_SHARED -> new Scope.Shared(new NodeId(in.i64()));
            case SCOPE_SEGMENTS -> new Scope.Segments(readPartitions(in));
            case SCOPE_KEYS -> new Scope.Keys(readSegments(in));
            default -> throw new MalformedBytes("scopes of kind " + scopeTag + " are not known to this version");
        };
        return new DescribeHoldings(correlation, scope, symbols);
    }

    private static void writePartitions(List<Integer> partitions, BytesWriter out) {
        out.varint(partitions.size());
        partitions.forEach(out::varint);
    }

    private static List<Integer> readPartitions(BytesReader in) {
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining());
        List<Integer> partitions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            partitions.add(Fields.readPartition(in));
        }
        return partitions;
    }

    static void writeSegments(List<Scope.Segment> segments, BytesWriter out) {
        out.varint(segments.size());
        segments.forEach(segment -> out.varint(segment.partition()).varint(segment.segment()));
    }

    static List<Scope.Segment> readSegments(BytesReader in) {
        int count = in.count(in.remaining() / SEGMENT_BYTES_MIN);
        List<Scope.Segment> segments = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            segments.add(new Scope.Segment(Fields.readPartition(in), in.count(MerkleTree.SEGMENTS - 1)));
        }
        return segments;
    }

    static void writeShowClocks(ShowClocks request, BytesWriter out) {
        writePartitions(request.partitions(), out.i64(request.correlation()));
    }

    static ShowClocks readShowClocks(BytesReader in) {
        return new ShowClocks(in.i64(), readPartitions(in));
    }

    static void writeSendMissing(SendMissing request, BytesWriter out) {
        Fields.writeAmount(request.bytesMax(), out.i64(request.correlation()));
        ClockList.writeKnown(request.known(), out);
    }

    static SendMissing readSendMissing(BytesReader in) {
        long correlation = in.i64();
        int bytesMax = Fields.readAmount(in);
        return new SendMissing(correlation, ClockList.readKnown(in), bytesMax);
    }

    static void writeSendObjects(SendObjects request, BytesWriter out) {
        out.i64(request.correlation());
        writeSegments(request.segments(), out);
        request.items().writeTo(out);
        Fields.writeAmount(request.bytesMax(), out);
    }

    static SendObjects readSendObjects(BytesReader in) {
        return new SendObjects(in.i64(), readSegments(in), ItemList.readFrom(in), Fields.readAmount(in));
    }

    static void writeHoldingsSketched(HoldingsSketched sketched, BytesWriter out) {
        out.i64(sketched.correlation());
        sketched.sketch().writeTo(out);
    }

    static HoldingsSketched readHoldingsSketched(BytesReader in) {
        return new HoldingsSketched(in.i64(), Sketch.readFrom(in));
    }

    static void writeHoldingsListed(HoldingsListed listed, BytesWriter out) {
        listed.items().writeTo(out.i64(listed.correlation()).varint(listed.applied()));
    }

    static HoldingsListed readHoldingsListed(BytesReader in) {
        long correlation = in.i64();
        long applied = in.varint();
        return new HoldingsListed(correlation, ItemList.readFrom(in), applied);
    }

    static void writeClocksShown(ClocksShown shown, BytesWriter out) {
        out.i64(shown.correlation());
        ClockList.write(shown.clocks(), out);
    }

    static ClocksShown readClocksShown(BytesReader in) {
        return new ClocksShown(in.i64(), ClockList.read(in));
    }

    static void writeMissingSent(MissingSent sent, BytesWriter out) {
        out.i64(sent.correlation());
        writeObjects(sent.objects(), out);
        ClockList.writeLooked(sent.replicas(), out);
    }

    static MissingSent readMissingSent(BytesReader in) {
        return new MissingSent(in.i64(), readObjects(in), ClockList.readLooked(in));
    }

    static void writeSendDeltas(SyncRequest.SendDeltas request, BytesWriter out) {
        writeSendMissing(request.missing(), out);
    }

    static SyncRequest.SendDeltas readSendDeltas(BytesReader in) {
        return new SyncRequest.SendDeltas(readSendMissing(in));
    }

    static void writeDeltasSent(SyncReply.DeltasSent sent, BytesWriter out) {
        writeMissingSent(sent.page(), out);
        out.varint(sent.omissions().size());
        sent.omissions()
                .forEach(omission ->
                        omission.spans().writeTo(out.varint(omission.index()).i64(omission.digest())));
    }

    static SyncReply.DeltasSent readDeltasSent(BytesReader in) {
        MissingSent page = readMissingSent(in);
        List<SyncReply.Omission> omissions = new ArrayList<>();
        for (int left = in.count(page.objects().size()); left > 0; left--) {
            int index = in.count(page.objects().size() - 1);
            long digest = in.i64();
            omissions.add(new SyncReply.Omission(index, PartitionClock.readFrom(in), digest));
        }
        return new SyncReply.DeltasSent(page, omissions);
    }

    static void writeOffered(SyncMessage.Offered offered, BytesWriter out) {
        writeDeltasSent(offered.deltas(), out);
        writePartitions(offered.partitions(), out);
        ClockList.writeKnown(offered.assumed(), out);
    }

    static SyncMessage.Offered readOffered(BytesReader in) {
        SyncReply.DeltasSent deltas = readDeltasSent(in);
        return new SyncMessage.Offered(readPartitions(in), ClockList.readKnown(in), deltas);
    }

    static void writePullEnded(SyncMessage.PullEnded ended, BytesWriter out) {
        writePartitions(ended.failed(), out.i64(ended.correlation()));
    }

    static SyncMessage.PullEnded readPullEnded(BytesReader in) {
        return new SyncMessage.PullEnded(in.i64(), readPartitions(in));
    }

    static void writeObjectsSent(ObjectsSent sent, BytesWriter out) {
        out.i64(sent.correlation());
        writeObjects(sent.objects(), out);
        Fields.writeFlag(sent.complete(), out);
    }

    static ObjectsSent readObjectsSent(BytesReader in) {
        return new ObjectsSent(in.i64(), readObjects(in), Fields.readFlag(in));
    }

    static void writeDeclined(Declined declined, BytesWriter out) {
        Codes.REFUSAL.write(declined.reason(), out.i64(declined.correlation()));
    }

    static Declined readDeclined(BytesReader in) {
        return new Declined(in.i64(), Codes.REFUSAL.read(in));
    }

    static void writeObjects(List<KeyedObject> objects, BytesWriter out) {
        out.varint(objects.size());
        for (KeyedObject object : objects) {
            out.varint(object.partition());
            Fields.writeKey(object.key(), out);
            Fields.writeObject(object.object(), out);
        }
    }

    static List<KeyedObject> readObjects(BytesReader in) {
        int count = in.count(in.remaining() / OBJECT_BYTES_MIN);
        List<KeyedObject> objects = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            objects.add(new KeyedObject(Fields.readPartition(in), Fields.readKey(in), Fields.readObject(in)));
        }
        return objects;
    }

    static void writeShowOperations(SyncRequest.ShowOperations request, BytesWriter out) {
        // The two requests have the same fields.
        writeShowClocks(new ShowClocks(request.correlation(), request.partitions()), out);
    }

    static SyncRequest.ShowOperations readShowOperations(BytesReader in) {
        ShowClocks request = readShowClocks(in);
        return new SyncRequest.ShowOperations(request.correlation(), request.partitions());
    }

    static void writeOperationsShown(SyncReply.OperationsShown shown, BytesWriter out) {
        out.i64(shown.correlation()).varint(shown.bounds().size());
        shown.bounds().forEach(bounds -> bounds.writeTo(out));
    }

    static SyncReply.OperationsShown readOperationsShown(BytesReader in) {
        long correlation = in.i64();
        List<OperationBounds> bounds = new ArrayList<>();
        for (int left = in.count(in.remaining()); left > 0; left--) {
            bounds.add(OperationBounds.readFrom(in));
        }
        return new SyncReply.OperationsShown(correlation, bounds);
    }
}
