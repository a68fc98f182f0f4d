package io.murmur.cluster.bootstrap.recovery;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.TreeMap;

/// Tracks the latest [Recovery], and which data directories of other nodes know it. Mutable, and not thread-safe.
///
/// A data directory belongs to the cluster if the recovery names it. It also belongs if it knows the recovery,
/// because then it is a later incarnation of a named directory, or has replaced a lost one. A data directory that was
/// declared lost does not know the recovery. When it receives the recovery, it finds that it is not named.
///
/// An operator can bring such a directory back with `--accept-loss`, like any old backup. It then has a new
/// incarnation, and drops the keys that the other nodes have deleted before it serves. It can therefore adopt the
/// recovery.
public final class RecoveryLedger {

    /// The action to take after another node has sent its recovery.
    public sealed interface Finding {
        record Nothing() implements Finding {}

        /// The recovery is newer than the known one. The caller must store it, and then adopt it with [#adopt].
        record Newer(Recovery recovery) implements Finding {}

        /// This node's data directory was declared lost.
        record Lost(Recovery recovery) implements Finding {}
    }

    private final NodeId self;
    private final long incarnation;
    private final Safeguards safeguards;
    /// For each node, the incarnation that has last sent a recovery message.
    private final TreeMap<NodeId, Long> senderIncarnations = new TreeMap<>();
    /// For each node, the incarnation that is known to have stored the current recovery.
    private final TreeMap<NodeId, Long> informedIncarnations = new TreeMap<>();
    private Recovery current;

    /// Creates a ledger.
    ///
    /// @param current the recovery stored in this node's data directory
    public RecoveryLedger(NodeId self, long incarnation, Recovery current, Safeguards safeguards) {
        this.self = self;
        this.incarnation = incarnation;
        this.current = current;
        this.safeguards = safeguards;
    }

    public Recovery current() {
        return current;
    }

    /// Handles the recovery that the node `from` has sent.
    ///
    /// @param peerIncarnation the incarnation of the sender's data directory
    /// @param isRebuilding whether this node's data directory lost data, and is being filled by the other nodes
    public Finding receive(NodeId from, long peerIncarnation, Recovery received, boolean isRebuilding) {
        if (!received.cluster().equals(current.cluster())) {
            return new Finding.Nothing();
        }
        senderIncarnations.put(from, peerIncarnation);
        if (received.supersedes(current)) {
            return received.includes(self, incarnation) || isRebuilding
                    ? new Finding.Newer(received)
                    : new Finding.Lost(received);
        } else if (!received.isSameAs(current)) {
            return new Finding.Nothing();
        }
        informedIncarnations.put(from, peerIncarnation);
        // Both nodes have the same recovery. Add the replacements that only the sender knows.
        Recovery merged = current;
        for (var replacement : received.replacements().entrySet()) {
            merged = merged.isVacant(replacement.getKey())
                    ? merged.withReplacement(replacement.getKey(), replacement.getValue())
                    : merged;
        }
        // A sender that has the recovery, although its former data directory was declared lost, is a replacement
        // itself.
        merged = merged.isVacant(from) ? merged.withReplacement(from, peerIncarnation) : merged;
        return merged.equals(current) ? new Finding.Nothing() : new Finding.Newer(merged);
    }

    /// Adopts `recovery`, which this node has stored.
    public void adopt(Recovery recovery) {
        if (!recovery.isSameAs(current)) {
            informedIncarnations.clear();
        }
        current = recovery;
    }

    /// Returns whether the incarnation `peerIncarnation` of `node` is accepted. A data directory that was declared
    /// lost is not.
    public boolean admits(NodeId node, long peerIncarnation) {
        return current.isNone()
                || current.includes(node, peerIncarnation)
                || Long.valueOf(peerIncarnation).equals(informedIncarnations.get(node))
                || !safeguards.has(Safeguard.REFUSE_DECLARED_LOST);
    }

    /// Returns whether the incarnation `peerIncarnation` of `node` has sent a recovery message, and so runs a version
    /// that supports recoveries.
    public boolean hasReceivedFrom(NodeId node, long peerIncarnation) {
        return Long.valueOf(peerIncarnation).equals(senderIncarnations.get(node));
    }
}
