package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;

/// The state of the data directory of a heartbeat's sender. Its *progress* counts the writes of all replication
/// models that are known to be on disk. Within one incarnation, the progress never decreases.
///
/// @param starts the history of the data directory in this incarnation, ending with the current start
/// @param synced the current progress
/// @param isServing whether the node's replicas serve reads and acknowledge writes; false if the data directory lacks
///     data, or if no other node has confirmed the start yet
public record OwnProgress(DataDirectoryStarts starts, long synced, boolean isServing) {

    private static final int FLAG_SERVING = 1;

    /// Returns this state, with `isServing` set to false unless the node's start is confirmed.
    public OwnProgress servingOnlyIf(boolean isConfirmed) {
        return isConfirmed || !isServing ? this : new OwnProgress(starts, synced, false);
    }

    public void writeTo(BytesWriter out) {
        starts.writeTo(out);
        out.varint(synced).u8(isServing ? FLAG_SERVING : 0);
    }

    public static OwnProgress readFrom(BytesReader in) {
        DataDirectoryStarts starts = DataDirectoryStarts.readFrom(in);
        long synced = in.varint();
        int flags = in.u8();
        if ((flags & ~FLAG_SERVING) != 0) {
            throw new MalformedBytes(
                    "a heartbeat says " + flags + " of a data directory, which is not known to this version");
        }
        return new OwnProgress(starts, synced, flags == FLAG_SERVING);
    }
}
