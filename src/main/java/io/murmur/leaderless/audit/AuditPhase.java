package io.murmur.leaderless.audit;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;

/// One phase of an audit. It ends by itself.
sealed interface AuditPhase permits ClockComparison, RowReadCheck, DifferingKeySearch {

    /// What all phases of an audit share.
    record Kit(AuditSettings settings, AuditRequests requests, AuditFindings findings) {

        /// Whether `node` still answers requests.
        boolean speaks(NodeId node) {
            return !requests.isSilent(node) && !findings.hasDeclined(node);
        }
    }

    void begin(Now now, Outputs<?> out);

    /// `from` has answered its request.
    void answered(NodeId from, SyncReply reply, Now now, Outputs<?> out);

    /// Time has passed, or a node has stopped answering.
    void tick(Now now, Outputs<?> out);

    boolean isDone();
}
