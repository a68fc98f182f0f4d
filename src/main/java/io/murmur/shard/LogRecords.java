package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.raft.RaftFormat;
import java.util.function.Consumer;

/// The format of a record in the log of a shard: the records of any number of groups, one after the other.
///
/// | protocol | bytes |
/// |---|---|
/// | Raft | group, then a record of `RaftFormat`, whose first byte is below 128 |
/// | any other | group, its [kind][GroupProtocol#kind] of 128 or more, a length, the record |
///
/// So logs that were written before there were kinds need no migration.
final class LogRecords {

    /// Takes the records of groups.
    @FunctionalInterface
    interface Receiver {

        /// Returns whether it has read the record. If not, it must have read nothing.
        boolean take(GroupId group, int kind, BytesReader record);
    }

    private static final int BODY_BYTES = 256;

    private LogRecords() {}

    static void write(GroupId group, int kind, Consumer<BytesWriter> record, BytesWriter out) {
        out.varint(group.number());
        if (kind == GroupProtocol.RAFT) {
            record.accept(out);
        } else {
            BytesWriter body = new BytesWriter(BODY_BYTES);
            record.accept(body);
            out.u8(kind).bytes(body.toByteArray());
        }
    }

    static void read(byte[] bytes, Receiver receiver) {
        BytesReader in = new BytesReader(bytes);
        while (!in.isAtEnd()) {
            GroupId group = GroupId.readFrom(in);
            if (!in.isAtEnd() && Byte.toUnsignedInt(bytes[bytes.length - in.remaining()]) >= GroupProtocol.KIND_MIN) {
                var _ = receiver.take(group, in.u8(), new BytesReader(in.bytes()));
            } else if (!receiver.take(group, GroupProtocol.RAFT, in)) {
                var _ = RaftFormat.readRecord(in);
            }
        }
    }
}
