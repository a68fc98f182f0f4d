package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply.Looked;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.IntervalSet;
import io.murmur.leaderless.version.PartitionClock;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Encodes the clocks of many partitions. The same few writers ([ActorId]s) occur in most clocks, so a table of
/// writers comes first, and the clocks refer to it by index. A partition with three writers then needs about 15 bytes
/// instead of 60.
final class ClockList {

    private static final int BARE_CLOCK_BYTES_MIN = 3;
    private static final int CLOCK_BYTES_MIN = BARE_CLOCK_BYTES_MIN + Long.BYTES + 1;
    private static final int LOOKED_BYTES_MIN = BARE_CLOCK_BYTES_MIN + Long.BYTES;
    private static final int FLAG_COMPLETE = 1;
    private static final int FLAG_COVERS_KNOWN = 2;

    private final List<ActorId> actors;

    private ClockList(List<ActorId> actors) {
        this.actors = actors;
    }

    static void write(List<ReplicaClock> clocks, BytesWriter out) {
        ClockList codec = writeHeader(clocks.stream().map(ReplicaClock::clock), clocks.size(), out);
        for (ReplicaClock clock : clocks) {
            out.varint(clock.partition())
                    .varint(clock.epoch())
                    .i64(clock.root())
                    .varint(clock.purgeEpoch());
            codec.write(clock.clock(), out);
        }
    }

    static List<ReplicaClock> read(BytesReader in) {
        ClockList codec = new ClockList(readActors(in));
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / CLOCK_BYTES_MIN);
        List<ReplicaClock> clocks = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            clocks.add(new ReplicaClock(
                    Fields.readPartition(in), in.varint(), in.i64(), in.varint(), codec.readClock(in)));
        }
        return clocks;
    }

    /// Encodes the clocks without their Merkle roots and purge epochs.
    static void writeKnown(List<ReplicaClock> clocks, BytesWriter out) {
        ClockList codec = writeHeader(clocks.stream().map(ReplicaClock::clock), clocks.size(), out);
        for (ReplicaClock clock : clocks) {
            out.varint(clock.partition()).varint(clock.epoch());
            codec.write(clock.clock(), out);
        }
    }

    static List<ReplicaClock> readKnown(BytesReader in) {
        ClockList codec = new ClockList(readActors(in));
        int count = in.count(in.remaining() / BARE_CLOCK_BYTES_MIN);
        List<ReplicaClock> clocks = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            clocks.add(new ReplicaClock(Fields.readPartition(in), in.varint(), 0, 0, codec.readClock(in)));
        }
        return clocks;
    }

    /// Encodes, for each replica, the dots that a reply with missing writes covers.
    static void writeLooked(List<Looked> replicas, BytesWriter out) {
        ClockList codec = writeHeader(replicas.stream().map(Looked::dots), replicas.size(), out);
        for (Looked replica : replicas) {
            int flags = (replica.complete() ? FLAG_COMPLETE : 0) | (replica.coversKnown() ? FLAG_COVERS_KNOWN : 0);
            out.varint(replica.partition()).i64(replica.root()).u8(flags);
            codec.write(replica.dots(), out);
        }
    }

    static List<Looked> readLooked(BytesReader in) {
        ClockList codec = new ClockList(readActors(in));
        int count = in.count(in.remaining() / LOOKED_BYTES_MIN);
        List<Looked> replicas = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int partition = Fields.readPartition(in);
            long root = in.i64();
            int flags = Fields.readFlags(in, FLAG_COMPLETE | FLAG_COVERS_KNOWN);
            replicas.add(new Looked(
                    partition,
                    root,
                    codec.readClock(in),
                    (flags & FLAG_COMPLETE) != 0,
                    (flags & FLAG_COVERS_KNOWN) != 0));
        }
        return replicas;
    }

    /// Writes the table of writers and the number of clocks. Returns the object that encodes clocks with this
    /// table.
    private static ClockList writeHeader(Stream<PartitionClock> clocks, int count, BytesWriter out) {
        TreeSet<ActorId> sortedActors = new TreeSet<>();
        clocks.forEach(clock -> sortedActors.addAll(clock.byActor().keySet()));
        List<ActorId> actors = List.copyOf(sortedActors);
        out.varint(actors.size());
        actors.forEach(actor -> actor.writeTo(out));
        out.varint(count);
        return new ClockList(actors);
    }

    private void write(PartitionClock clock, BytesWriter out) {
        out.varint(clock.byActor().size());
        clock.byActor().forEach((actor, counters) -> {
            out.varint(actors.indexOf(actor));
            counters.writeTo(out);
        });
    }

    private static List<ActorId> readActors(BytesReader in) {
        int count = in.count(in.remaining() / ActorId.BYTES);
        List<ActorId> actors = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            actors.add(ActorId.readFrom(in));
            if (i > 0 && actors.get(i - 1).compareTo(actors.get(i)) >= 0) {
                throw new MalformedBytes("the actors of clocks are not in order");
            }
        }
        return actors;
    }

    private PartitionClock readClock(BytesReader in) {
        PartitionClock clock = new PartitionClock();
        int size = in.count(actors.size());
        int previousIndex = -1;
        for (int i = 0; i < size; i++) {
            int actorIndex = in.count(actors.size() - 1);
            IntervalSet counters = IntervalSet.readFrom(in);
            if (actorIndex <= previousIndex || counters.isEmpty()) {
                throw new MalformedBytes("the actors of a clock are not in order, or have no dot");
            }
            previousIndex = actorIndex;
            clock.addAll(actors.get(actorIndex), counters);
        }
        return clock;
    }
}
