package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.bootstrap.message.Introduction;

/// The progress of another node's data directory, as this node remembers it. The *progress* counts the writes that
/// are known to be on disk. A node cannot detect by itself that its whole data directory was restored from an old
/// copy. Its peers can, because they remember a higher progress.
///
/// @param incarnation the incarnation of the data directory
/// @param boot the boot number of the process that reported the highest progress
/// @param synced that highest progress
public record PeerProgress(long incarnation, long boot, long synced) {

    /// The value for a node whose progress is unknown.
    public static final PeerProgress NOTHING = new PeerProgress(0, Contact.NO_BOOT, 0);

    /// Returns whether the data directory of `process` lacks writes that another process had synced to it.
    ///
    /// There are two possible causes. The directory was restored to an older state, before this start or an earlier
    /// one. Or `report` is a delayed message from an earlier process. A running process that checks its own state
    /// can rule out the second cause.
    public boolean contradicts(Introduction process, OwnProgress report) {
        return incarnation == process.incarnation()
                && boot != process.boot()
                && report.starts().lacksWrites(boot, synced);
    }

    /// Returns the progress to remember after `report`. Must not be called if [#contradicts] is true for the report.
    public PeerProgress updatedWith(Introduction process, OwnProgress report) {
        boolean isSameProcess = incarnation == process.incarnation() && boot == process.boot();
        return isSameProcess && synced >= report.synced()
                ? this
                : new PeerProgress(process.incarnation(), process.boot(), report.synced());
    }

    public void writeTo(BytesWriter out) {
        out.i64(incarnation).i64(boot).varint(synced);
    }

    /// Decodes the progress.
    ///
    /// @throws io.murmur.bytes.MalformedBytes when the bytes end too early
    public static PeerProgress readFrom(BytesReader in) {
        return new PeerProgress(in.i64(), in.i64(), in.varint());
    }
}
