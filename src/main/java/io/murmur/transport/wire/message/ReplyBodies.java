package io.murmur.transport.wire.message;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.leaderless.replica.message.KeyCounts;
import io.murmur.leaderless.replica.message.ListedRow;
import io.murmur.leaderless.replica.message.ReplicaReply.ClockHeld;
import io.murmur.leaderless.replica.message.ReplicaReply.Counted;
import io.murmur.leaderless.replica.message.ReplicaReply.Held;
import io.murmur.leaderless.replica.message.ReplicaReply.HeldBehind;
import io.murmur.leaderless.replica.message.ReplicaReply.HeldDigest;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.leaderless.replica.message.ReplicaReply.NeedsTime;
import io.murmur.leaderless.replica.message.ReplicaReply.PurgeBatchVoted;
import io.murmur.leaderless.replica.message.ReplicaReply.PurgeVoted;
import io.murmur.leaderless.replica.message.ReplicaReply.Recalled;
import io.murmur.leaderless.replica.message.ReplicaReply.Refused;
import io.murmur.leaderless.replica.message.ReplicaReply.RowsListed;
import io.murmur.leaderless.replica.message.ReplicaReply.StaleEpoch;
import io.murmur.leaderless.replica.message.ReplicaReply.Stored;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import java.util.ArrayList;
import java.util.List;

/// Encodes the replies of leaderless replicas. Each body begins with the correlation, a number that matches the reply
/// to its request.
final class ReplyBodies {

    private static final int ROW_BYTES_MIN = 10;

    private ReplyBodies() {}

    static void writeRecalled(Recalled recalled, BytesWriter out) {
        out.i64(recalled.correlation());
        Codes.MEMORY.write(recalled.memory(), out);
        Fields.writeObject(recalled.object(), out);
    }

    static Recalled readRecalled(BytesReader in) {
        return new Recalled(in.i64(), Codes.MEMORY.read(in), Fields.readObject(in));
    }

    static void writeStored(Stored stored, BytesWriter out) {
        out.i64(stored.correlation());
        // The replica's state of the key, if it has siblings that the request did not cover. Its context is always
        // written, and the whole object only if it has more than a context.
        StoredObject uncovered = stored.beyond();
        uncovered.context().writeTo(out);
        if (!hasOnlyContext(uncovered)) {
            Fields.writeObject(uncovered, out);
        }
    }

    private static boolean hasOnlyContext(StoredObject uncovered) {
        return uncovered.siblings().isEmpty() && uncovered.superseded().isEmpty();
    }

    static Stored readStored(BytesReader in) {
        long correlation = in.i64();
        VersionVector context = VersionVector.readFrom(in);
        StoredObject uncovered = in.isAtEnd() ? StoredObject.of(context, List.of()) : Fields.readObject(in);
        return new Stored(correlation, uncovered);
    }

    static void writePurgeVoted(PurgeVoted voted, BytesWriter out) {
        out.i64(voted.correlation());
        Fields.writeFlag(voted.agrees(), out);
        out.i64(voted.incarnations());
    }

    static PurgeVoted readPurgeVoted(BytesReader in) {
        return new PurgeVoted(in.i64(), Fields.readFlag(in), in.i64());
    }

    static void writePurgeBatchVoted(PurgeBatchVoted voted, BytesWriter out) {
        out.i64(voted.correlation()).varint(voted.votes().size());
        voted.votes().forEach(vote -> Codes.KEY_VOTE.write(vote, out));
        out.i64(voted.incarnations());
    }

    static PurgeBatchVoted readPurgeBatchVoted(BytesReader in) {
        long correlation = in.i64();
        int count = in.count(in.remaining());
        List<KeyVote> votes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            votes.add(Codes.KEY_VOTE.read(in));
        }
        return new PurgeBatchVoted(correlation, votes, in.i64());
    }

    static void writeHeld(Held held, BytesWriter out) {
        out.i64(held.correlation());
        Fields.writeObject(held.object(), out);
    }

    static Held readHeld(BytesReader in) {
        return new Held(in.i64(), Fields.readObject(in));
    }

    static void writeHeldBehind(HeldBehind held, BytesWriter out) {
        out.i64(held.correlation());
        Fields.writeObject(held.object(), out);
    }

    static HeldBehind readHeldBehind(BytesReader in) {
        return new HeldBehind(in.i64(), Fields.readObject(in));
    }

    static void writeHeldDigest(HeldDigest held, BytesWriter out) {
        out.i64(held.correlation());
        out.i64(held.digest().version()).i64(held.digest().content());
    }

    static HeldDigest readHeldDigest(BytesReader in) {
        return new HeldDigest(in.i64(), new ObjectDigest(in.i64(), in.i64()));
    }

    static void writeRowsListed(RowsListed page, BytesWriter out) {
        out.i64(page.correlation()).varint(page.rows().size());
        for (ListedRow row : page.rows()) {
            Fields.writeKey(row.key(), out);
            Codes.VISIBILITY.write(row.visibility(), out.i64(row.content()));
        }
        out.i64(page.nextHash());
        Fields.writeFlag(page.last(), out);
    }

    static RowsListed readRowsListed(BytesReader in) {
        long correlation = in.i64();
        // The remaining bytes limit the count, so that a corrupt count cannot cause a huge allocation.
        int count = in.count(in.remaining() / ROW_BYTES_MIN);
        List<ListedRow> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(new ListedRow(Fields.readKey(in), in.i64(), Codes.VISIBILITY.read(in)));
        }
        return new RowsListed(correlation, rows, in.i64(), Fields.readFlag(in));
    }

    static void writeNeedsTime(NeedsTime reply, BytesWriter out) {
        out.i64(reply.correlation());
    }

    static NeedsTime readNeedsTime(BytesReader in) {
        return new NeedsTime(in.i64());
    }

    static void writeClockHeld(ClockHeld held, BytesWriter out) {
        held.clock().writeTo(out.i64(held.correlation()));
    }

    static ClockHeld readClockHeld(BytesReader in) {
        return new ClockHeld(in.i64(), PartitionClock.readFrom(in));
    }

    static void writeCounted(Counted counted, BytesWriter out) {
        counted.keys().writeTo(out.i64(counted.correlation()));
    }

    static Counted readCounted(BytesReader in) {
        return new Counted(in.i64(), KeyCounts.readFrom(in));
    }

    static void writeStaleEpoch(StaleEpoch stale, BytesWriter out) {
        out.i64(stale.correlation()).varint(stale.partition()).varint(stale.epoch());
    }

    static StaleEpoch readStaleEpoch(BytesReader in) {
        return new StaleEpoch(in.i64(), Fields.readPartition(in), in.varint());
    }

    static void writeRefused(Refused refused, BytesWriter out) {
        out.i64(refused.correlation());
        Codes.REFUSAL.write(refused.reason(), out);
    }

    static Refused readRefused(BytesReader in) {
        return new Refused(in.i64(), Codes.REFUSAL.read(in));
    }
}
