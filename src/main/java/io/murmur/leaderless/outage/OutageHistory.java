package io.murmur.leaderless.outage;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.ArrayList;
import java.util.List;

/// The outages that a node stores. Immutable.
///
/// @param newestFirst current and healing outages, then past ones
public record OutageHistory(List<Outage> newestFirst) {

    public static final OutageHistory EMPTY = new OutageHistory(List.of());

    private static final int FORMAT = 1;
    /// Used only if an outage has conflicting decisions, so that a rollback to an earlier release keeps the history.
    private static final int FORMAT_WITH_DECISIONS = 2;

    private static final int ESTIMATED_OUTAGE_BYTES = 256;
    private static final int SINCE_START = 1;

    /// The cause of a planned outage. Earlier releases treat it like the cause 0, which means a failure.
    private static final int PLANNED = 2;

    public OutageHistory {
        newestFirst = List.copyOf(newestFirst);
    }

    public byte[] encode() {
        BytesWriter out = new BytesWriter(ESTIMATED_OUTAGE_BYTES * (1 + newestFirst.size()));
        boolean hasDecisions = newestFirst.stream().anyMatch(outage -> outage.decidedKeyCount() > 0);
        out.u8(hasDecisions ? FORMAT_WITH_DECISIONS : FORMAT).varint(newestFirst.size());
        newestFirst.forEach(outage -> write(outage, hasDecisions, out));
        return out.toByteArray();
    }

    private static void write(Outage outage, boolean hasDecisions, BytesWriter out) {
        out.i64(outage.peer().bits())
                .u8(outage.sinceStart() ? SINCE_START : outage.isPlanned() ? PLANNED : 0)
                .i64(outage.fromMillis())
                .i64(outage.untilMillis())
                .varint(outage.writes())
                .varint(outage.objects())
                .varint(outage.bytes())
                .i64(outage.agreedMillis())
                .varint(outage.conflictCount());
        writeKeys(outage.conflicts(), out);
        if (hasDecisions) {
            writeKeys(outage.decidedKeys(), out.varint(outage.decidedKeyCount()));
        }
    }

    private static void writeKeys(List<ConflictingKey> keys, BytesWriter out) {
        out.varint(keys.size());
        for (ConflictingKey conflict : keys) {
            out.varint(conflict.partition()).bytes(conflict.key().bytes());
        }
    }

    /// Decodes a history.
    ///
    /// @throws MalformedBytes when the bytes are not a history
    public static OutageHistory decode(byte[] bytes) {
        BytesReader in = new BytesReader(bytes);
        int format = in.u8();
        if (format != FORMAT && format != FORMAT_WITH_DECISIONS) {
            throw new MalformedBytes("cuts of format " + format + " are not known to this version");
        }
        List<Outage> read = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            read.add(read(in, format == FORMAT_WITH_DECISIONS));
        }
        in.expectEnd();
        return new OutageHistory(read);
    }

    private static Outage read(BytesReader in, boolean hasDecisions) {
        NodeId peer = new NodeId(in.i64());
        int cause = in.u8();
        long fromMillis = in.i64();
        long untilMillis = in.i64();
        long writes = in.varint();
        long objects = in.varint();
        long bytes = in.varint();
        long agreedMillis = in.i64();
        long conflictCount = in.varint();
        List<ConflictingKey> conflicts = readKeys(in);
        long decidedKeyCount = hasDecisions ? in.varint() : 0;
        List<ConflictingKey> decidedKeys = hasDecisions ? readKeys(in) : List.of();
        return new Outage(
                peer,
                cause == SINCE_START,
                fromMillis,
                untilMillis,
                writes,
                objects,
                bytes,
                agreedMillis,
                conflictCount,
                conflicts,
                decidedKeyCount,
                decidedKeys,
                cause == PLANNED);
    }

    private static List<ConflictingKey> readKeys(BytesReader in) {
        List<ConflictingKey> keys = new ArrayList<>();
        for (int remaining = in.count(in.remaining()); remaining > 0; remaining--) {
            keys.add(new ConflictingKey(in.count(Integer.MAX_VALUE), Key.ofOwned(in.bytes())));
        }
        return keys;
    }
}
