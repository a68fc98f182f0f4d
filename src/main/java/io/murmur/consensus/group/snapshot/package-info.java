/// Reads many rows of a Raft group at once: for a replica that is too far behind to catch up from the log
/// ([SnapshotSender], [SnapshotReceiver]), and for an online backup ([Cuts]).
@NullMarked
package io.murmur.consensus.group.snapshot;

import org.jspecify.annotations.NullMarked;
