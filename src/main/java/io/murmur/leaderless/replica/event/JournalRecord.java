package io.murmur.leaderless.replica.event;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.value.OperationBounds;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import java.util.ArrayList;
import java.util.List;

/// Encodes a lane's batch of events as one journal record (`src/main/java/io/murmur/leaderless/FORMATS.md`, "Journal
/// record").
///
/// A batch names the same few writers ([ActorId]) many times. So the record begins with a table of writers, and its
/// dots refer to positions in that table. The record contains no values. They are in the rows that are written
/// together with it.
public final class JournalRecord {

    static final int FORMAT = 1;

    /// The codes of the event kinds. Each encoded event starts with its code, followed by its partition.
    private static final int LEASE_EXTENDED = 1;
    private static final int GAP_VOIDED = 2;
    /// A change of an object without its old digest. Versions without Merkle trees write this kind.
    private static final int OBJECT_CHANGED_WITHOUT_OLD_DIGEST = 3;

    private static final int OBJECT_CHANGED = 4;
    /// The start of an incarnation, without a sequence number up to which operations are forgotten.
    private static final int INCARNATION_BEGUN_SHORT = 5;

    private static final int TREE_CORRECTED = 6;
    private static final int VOTED = 7;
    private static final int PURGED = 8;
    private static final int INCARNATION_BEGUN = 9;
    private static final int EVENTS_LOST = 10;
    private static final int CLOCK_CLEARED = 11;
    private static final int WRITER_RENEWED = 12;
    private static final int OPERATIONS_INHERITED = 13;
    private static final int FLOOR_RAISED = 14;
    private static final int HANDED_OFF = 15;
    private static final int FETCHED_AGAIN = 16;
    private static final int EVENTS_MAX = 1 << 20;
    private static final int PARTITION_MAX = (1 << 14) - 1;

    private JournalRecord() {}

    public static byte[] encode(List<Recorded> batch) {
        List<ActorId> actors = actorsOf(batch);
        BytesWriter out = new BytesWriter(64 + 80 * batch.size());
        out.u8(FORMAT).varint(actors.size());
        actors.forEach(actor -> actor.writeTo(out));
        out.varint(batch.size());
        for (Recorded recorded : batch) {
            write(recorded.event(), actors, out);
        }
        return out.toByteArray();
    }

    private static List<ActorId> actorsOf(List<Recorded> batch) {
        List<ActorId> actors = new ArrayList<>();
        for (Recorded recorded : batch) {
            switch (recorded.event()) {
                case ReplicaEvent.LeaseExtended _,
                        ReplicaEvent.IncarnationBegun _,
                        ReplicaEvent.TreeCorrected _,
                        ReplicaEvent.Voted _,
                        ReplicaEvent.HandoffMarked _,
                        ReplicaEvent.ClockCleared _,
                        ReplicaEvent.EventsLost _,
                        ReplicaEvent.OperationsInherited _,
                        ReplicaEvent.FloorRaised _,
                        ReplicaEvent.Purged _ -> {}
                case ReplicaEvent.WriterRenewed renewed -> addIfAbsent(actors, renewed.writer());
                case ReplicaEvent.GapVoided gap -> addIfAbsent(actors, gap.actor());
                case ReplicaEvent.ObjectChanged changed -> {
                    for (int i = 0; i < changed.applied().size(); i++) {
                        addIfAbsent(actors, changed.applied().get(i).actor());
                    }
                }
            }
        }
        return actors;
    }

    private static void addIfAbsent(List<ActorId> actors, ActorId actor) {
        if (!actors.contains(actor)) {
            actors.add(actor);
        }
    }

    private static void write(ReplicaEvent event, List<ActorId> actors, BytesWriter out) {
        switch (event) {
            case ReplicaEvent.IncarnationBegun(var partition, var incarnation, var forgottenUpTo) ->
                writeIncarnationBegun(partition, incarnation, forgottenUpTo, out);
            case ReplicaEvent.LeaseExtended(var partition, var ceiling) ->
                out.u8(LEASE_EXTENDED).varint(partition).varint(ceiling);
            case ReplicaEvent.GapVoided(var partition, var actor, var from, var to) ->
                out.u8(GAP_VOIDED)
                        .varint(partition)
                        .varint(actors.indexOf(actor))
                        .varint(from)
                        .varint(to);
            case ReplicaEvent.TreeCorrected(var partition, var segment, var correction) ->
                out.u8(TREE_CORRECTED).varint(partition).varint(segment).i64(correction);
            case ReplicaEvent.EventsLost(var partition, var forgottenUpTo) ->
                out.u8(EVENTS_LOST).varint(partition).i64(forgottenUpTo);
            case ReplicaEvent.OperationsInherited(var partition, var bounds) ->
                bounds.writeTo(out.u8(OPERATIONS_INHERITED).varint(partition));
            case ReplicaEvent.FloorRaised(var partition, var events) ->
                events.writeTo(out.u8(FLOOR_RAISED).varint(partition));
            case ReplicaEvent.WriterRenewed(var partition, var writer) ->
                out.u8(WRITER_RENEWED).varint(partition).varint(actors.indexOf(writer));
            case ReplicaEvent.HandoffMarked(var partition, var hasHandedOff) ->
                out.u8(hasHandedOff ? HANDED_OFF : FETCHED_AGAIN).varint(partition);
            case ReplicaEvent.ClockCleared(var partition) ->
                out.u8(CLOCK_CLEARED).varint(partition);
            case ReplicaEvent.Voted(var partition) -> out.u8(VOTED).varint(partition);
            case ReplicaEvent.Purged purged ->
                purged.count()
                        .writeTo(out.u8(PURGED)
                                .varint(purged.partition())
                                .i64(purged.keyHash())
                                .i64(purged.digest())
                                .i64(purged.hybridTime()));
            case ReplicaEvent.ObjectChanged changed -> writeObjectChanged(changed, actors, out);
        }
    }

    private static void writeIncarnationBegun(int partition, long incarnation, long forgottenUpTo, BytesWriter out) {
        out.u8(forgottenUpTo == 0 ? INCARNATION_BEGUN_SHORT : INCARNATION_BEGUN);
        out.varint(partition).i64(incarnation);
        if (forgottenUpTo != 0) {
            out.i64(forgottenUpTo);
        }
    }

    private static void writeObjectChanged(ReplicaEvent.ObjectChanged changed, List<ActorId> actors, BytesWriter out) {
        DigestChange digest = changed.digest();
        out.u8(digest.isBeforeKnown() ? OBJECT_CHANGED : OBJECT_CHANGED_WITHOUT_OLD_DIGEST);
        out.varint(changed.partition()).i64(changed.keyHash());
        out.varint(changed.applied().size());
        for (Dot dot : changed.applied()) {
            out.varint(actors.indexOf(dot.actor())).varint(dot.counter());
        }
        out.i64(changed.hybridTime());
        out.varint(changed.operations().size());
        changed.operations().forEach(operation -> operation.writeTo(out));
        changed.count().writeTo(out);
        if (digest.isBeforeKnown()) {
            out.i64(digest.before());
        }
        out.i64(digest.after());
    }

    /// Decodes a batch. The events have no row changes, because rows are not part of the record.
    ///
    /// @throws MalformedBytes when the bytes are not a journal record
    public static List<Recorded> decode(byte[] record) {
        BytesReader in = new BytesReader(record);
        int format = in.u8();
        if (format != FORMAT) {
            throw new MalformedBytes("journal records of format " + format + " are not known to this version");
        }
        int actorCount = in.count(in.remaining() / ActorId.BYTES);
        List<ActorId> actors = new ArrayList<>(actorCount);
        for (int i = 0; i < actorCount; i++) {
            actors.add(ActorId.readFrom(in));
        }
        int count = in.count(Math.min(EVENTS_MAX, in.remaining()));
        List<Recorded> batch = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            batch.add(Recorded.replayed(read(in, actors)));
        }
        in.expectEnd();
        return batch;
    }

    private static ReplicaEvent read(BytesReader in, List<ActorId> actors) {
        int kind = in.u8();
        int partition = in.count(PARTITION_MAX);
        return switch (kind) {
            case INCARNATION_BEGUN_SHORT -> new ReplicaEvent.IncarnationBegun(partition, in.i64(), 0);
            case INCARNATION_BEGUN -> new ReplicaEvent.IncarnationBegun(partition, in.i64(), in.i64());
            case LEASE_EXTENDED -> new ReplicaEvent.LeaseExtended(partition, in.varint());
            case GAP_VOIDED -> readGap(in, partition, actors);
            case TREE_CORRECTED ->
                new ReplicaEvent.TreeCorrected(partition, in.count(MerkleTree.SEGMENTS - 1), in.i64());
            case WRITER_RENEWED -> new ReplicaEvent.WriterRenewed(partition, readActor(in, actors));
            case HANDED_OFF, FETCHED_AGAIN -> new ReplicaEvent.HandoffMarked(partition, kind == HANDED_OFF);
            case CLOCK_CLEARED -> new ReplicaEvent.ClockCleared(partition);
            case VOTED -> new ReplicaEvent.Voted(partition);
            case EVENTS_LOST -> new ReplicaEvent.EventsLost(partition, in.i64());
            case OPERATIONS_INHERITED -> new ReplicaEvent.OperationsInherited(partition, OperationBounds.readFrom(in));
            case FLOOR_RAISED -> new ReplicaEvent.FloorRaised(partition, PartitionClock.readFrom(in));
            case PURGED -> new ReplicaEvent.Purged(partition, in.i64(), in.i64(), in.i64(), CountChange.readFrom(in));
            case OBJECT_CHANGED, OBJECT_CHANGED_WITHOUT_OLD_DIGEST ->
                readObjectChanged(in, partition, actors, kind == OBJECT_CHANGED);
            default -> throw new MalformedBytes("events of kind " + kind + " are not known to this version");
        };
    }

    private static ReplicaEvent.GapVoided readGap(BytesReader in, int partition, List<ActorId> actors) {
        ActorId actor = readActor(in, actors);
        long from = in.varint();
        long to = in.varint();
        if (from <= 0 || to < from) {
            throw new MalformedBytes("the range of void counters from " + from + " to " + to + " is not valid");
        }
        return new ReplicaEvent.GapVoided(partition, actor, from, to);
    }

    private static ReplicaEvent.ObjectChanged readObjectChanged(
            BytesReader in, int partition, List<ActorId> actors, boolean hasOldDigest) {
        long keyHash = in.i64();
        int dotCount = in.count(in.remaining());
        List<Dot> applied = new ArrayList<>(dotCount);
        for (int i = 0; i < dotCount; i++) {
            ActorId actor = readActor(in, actors);
            long counter = in.varint();
            if (counter <= 0) {
                throw new MalformedBytes("a counter is " + counter + ", counters start at 1");
            }
            applied.add(new Dot(actor, counter));
        }
        long hybridTime = in.i64();
        int operationCount = in.count(in.remaining());
        List<OperationId> operations = new ArrayList<>(operationCount);
        for (int i = 0; i < operationCount; i++) {
            operations.add(OperationId.readFrom(in));
        }
        return new ReplicaEvent.ObjectChanged(
                partition,
                keyHash,
                applied,
                hybridTime,
                operations,
                CountChange.readFrom(in),
                digest(in, hasOldDigest));
    }

    private static DigestChange digest(BytesReader in, boolean hasOldDigest) {
        return hasOldDigest ? new DigestChange(true, in.i64(), in.i64()) : DigestChange.withUnknownBefore(in.i64());
    }

    private static ActorId readActor(BytesReader in, List<ActorId> actors) {
        if (actors.isEmpty()) {
            throw new MalformedBytes("a record names an actor but has no table of actors");
        }
        return actors.get(in.count(actors.size() - 1));
    }
}
