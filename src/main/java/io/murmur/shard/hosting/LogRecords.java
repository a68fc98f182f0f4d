package io.murmur.shard.hosting;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.raft.RaftFormat;
import java.util.function.Consumer;

/// Encodes and decodes a record of the shard's log. One log record is a sequence of records of any number of groups:
///
/// | protocol | encoding |
/// |---|---|
/// | Raft | the group, then a record of `RaftFormat`, whose first byte is below 128 |
/// | any other | the group, the [kind][GroupProtocol#kind] (128 or more), a length, then the record |
///
/// Raft records have no kind, so logs from releases that had only Raft need no migration.
final class LogRecords {

    /// Receives the records of the individual groups.
    @FunctionalInterface
    interface Receiver {

        /// Reads or skips one record, and returns whether it has read the record. To skip a record, it must read no
        /// bytes.
        boolean accept(GroupId group, int kind, BytesReader record);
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
            // Peek at the next byte, which is either a kind or the first byte of a Raft record.
            if (!in.isAtEnd() && Byte.toUnsignedInt(bytes[bytes.length - in.remaining()]) >= GroupProtocol.KIND_MIN) {
                var _ = receiver.accept(group, in.u8(), new BytesReader(in.bytes()));
            } else if (!receiver.accept(group, GroupProtocol.RAFT, in)) {
                // A Raft record has no length, so the only way to skip it is to decode it.
                var _ = RaftFormat.readRecord(in);
            }
        }
    }
}
