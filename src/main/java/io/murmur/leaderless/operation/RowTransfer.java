package io.murmur.leaderless.operation;

import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Copies the missing rows of one collection from one replica to another, page by page. One of the two replicas is
/// on this node. Mutable, and part of a [RowSync].
final class RowTransfer {
    /// The phase in the correlation ids of its requests.
    static final int PHASE = 1;

    private final Target target;
    private final Key key;
    private final NodeId source;
    private final NodeId receiver;

    /// The receiver's version at the start.
    private final RowVersion start;

    /// The number of the pending request. A late reply to another one must not count as a stored page.
    private int step;

    private @Nullable RowDelta page;
    private boolean hasManyPages;

    RowTransfer(Target target, Key key, NodeId source, NodeId receiver, RowVersion start, int lastStep) {
        this.target = target;
        this.key = key;
        this.source = source;
        this.receiver = receiver;
        this.start = start;
        this.step = lastStep;
    }

    /// Returns the first request, which is for the [#awaited] node.
    ReplicaRequest begin() {
        return read(start);
    }

    private ReplicaRequest read(RowVersion known) {
        page = null;
        return new ReplicaRequest.ReadRows(target.routing(PHASE), key, ++step, VersionVector.EMPTY, known);
    }

    NodeId awaited() {
        return page == null ? source : receiver;
    }

    /// Handles the reply to the pending request, and returns the next request, or null at the end.
    @Nullable
    ReplicaRequest next(ReplicaReply.RowsHeld reply) {
        RowDelta stored = page;
        if (stored == null) {
            RowDelta read = Objects.requireNonNull(reply.page()).withBase(start.complete());
            page = read;
            hasManyPages |= read.hasMore();
            return new ReplicaRequest.MergeRows(target.routing(PHASE), key, ++step, read, ReplicaRequest.Merge.UNASKED);
        }
        return stored.hasMore()
                ? read(new RowVersion(
                        reply.version().head(),
                        stored.reached().merge(reply.version().complete()),
                        VersionVector.EMPTY))
                : null;
    }

    NodeId peer() {
        return source.equals(target.self()) ? receiver : source;
    }

    int step() {
        return step;
    }

    boolean hasManyPages() {
        return hasManyPages;
    }
}
