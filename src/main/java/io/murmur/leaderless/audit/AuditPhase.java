package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// One phase of an [Audit]. A phase always ends, whether or not the nodes reply.
sealed interface AuditPhase permits ClockComparison, RowReadCheck, DifferingKeySearch {

    /// The context that all phases of an audit share.
    record Context(AuditSettings settings, AuditRequests requests, AuditFindings findings) {

        /// Returns whether `node` still replies to requests.
        boolean isResponsive(NodeId node) {
            return !requests.isSilent(node) && !findings.hasDeclined(node);
        }
    }

    void begin(Now now, Outputs<?> out);

    /// Handles the reply of `from` to its pending request.
    void onReply(NodeId from, SyncReply reply, Now now, Outputs<?> out);

    /// Continues the phase after time has passed or a node has stopped replying.
    void tick(Now now, Outputs<?> out);

    boolean isDone();
}
