package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The state of the sender's data directory. Its progress counts the writes of all replication models that are surely
/// on the disk. Within one incarnation that number never decreases.
///
/// @param starts history of the data directory in this incarnation, the current start last
/// @param synced its current progress
/// @param answers whether the node's replicas answer and acknowledge; false if the data directory lacks data, or no
///     other node has confirmed the start yet
public record OwnProgress(DataDirectoryStarts starts, long synced, boolean answers) {

    private static final int FLAG_ANSWERS = 1;

    /// The same; `answers` becomes false unless the start of the node is confirmed.
    public OwnProgress answeringIf(boolean isConfirmed) {
        return isConfirmed || !answers ? this : new OwnProgress(starts, synced, false);
    }

    void writeTo(BytesWriter out) {
        starts.writeTo(out);
        out.varint(synced).u8(answers ? FLAG_ANSWERS : 0);
    }

    static OwnProgress readFrom(BytesReader in) {
        DataDirectoryStarts starts = DataDirectoryStarts.readFrom(in);
        long synced = in.varint();
        int flags = in.u8();
        if ((flags & ~FLAG_ANSWERS) != 0) {
            throw new MalformedBytes(
                    "a heartbeat says " + flags + " of a data directory, which is not known to this version");
        }
        return new OwnProgress(starts, synced, flags == FLAG_ANSWERS);
    }
}
