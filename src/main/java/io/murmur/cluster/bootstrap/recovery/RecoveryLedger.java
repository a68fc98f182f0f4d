package io.murmur.cluster.bootstrap.recovery;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.TreeMap;

/// Knows the last recovery, and which data directories of other nodes know it, too. Mutable; not thread-safe.
///
/// A data directory belongs to the cluster if the recovery names it, or if it knows the recovery: then it is a later
/// incarnation of a named one, or has replaced a lost one. A data directory that was declared lost does not know the
/// recovery. It is told, and finds that it is not named.
///
/// It may come back as one that lost data, as every old backup does: an operator has started it with `--accept-loss`.
/// Then it has a new incarnation, and drops what the others have seen deleted before it answers. So it adopts the
/// recovery.
public final class RecoveryLedger {

    /// The consequence of another node's message.
    public sealed interface Finding {
        record Nothing() implements Finding {}

        /// A newer recovery, to be stored and then adopted with [#keep].
        record News(Recovery recovery) implements Finding {}

        /// This node's data directory was declared lost.
        record Lost(Recovery recovery) implements Finding {}
    }

    private final NodeId self;
    private final long incarnation;
    private final Safeguards safeguards;
    private final TreeMap<NodeId, Long> heard = new TreeMap<>();
    private final TreeMap<NodeId, Long> holders = new TreeMap<>();
    private Recovery known;

    /// @param known the recovery stored in this node's data directory
    public RecoveryLedger(NodeId self, long incarnation, Recovery known, Safeguards safeguards) {
        this.self = self;
        this.incarnation = incarnation;
        this.known = known;
        this.safeguards = safeguards;
    }

    public Recovery known() {
        return known;
    }

    /// The data directory `theirs` of `from` has sent the recovery that it knows.
    ///
    /// @param isRebuilding whether this node's data directory lost data, and is being filled by the others
    public Finding hear(NodeId from, long theirs, Recovery told, boolean isRebuilding) {
        if (!told.cluster().equals(known.cluster())) {
            return new Finding.Nothing();
        }
        heard.put(from, theirs);
        if (told.isAfter(known)) {
            return told.has(self, incarnation) || isRebuilding ? new Finding.News(told) : new Finding.Lost(told);
        } else if (!told.isSameAs(known)) {
            return new Finding.Nothing();
        }
        holders.put(from, theirs);
        Recovery all = known;
        for (var seat : told.seated().entrySet()) {
            all = all.isVacant(seat.getKey()) ? all.with(seat.getKey(), seat.getValue()) : all;
        }
        all = all.isVacant(from) ? all.with(from, theirs) : all;
        return all.equals(known) ? new Finding.Nothing() : new Finding.News(all);
    }

    /// Adopts `recovery`, which this node has stored.
    public void keep(Recovery recovery) {
        if (!recovery.isSameAs(known)) {
            holders.clear();
        }
        known = recovery;
    }

    /// Whether the data directory `theirs` of `node` is accepted: it is not if it was declared lost.
    public boolean admits(NodeId node, long theirs) {
        return known.isNone()
                || known.has(node, theirs)
                || Long.valueOf(theirs).equals(holders.get(node))
                || !safeguards.has(Safeguard.REFUSE_DECLARED_LOST);
    }

    /// Whether the data directory `theirs` of `node` runs a version that supports recoveries.
    public boolean hasHeard(NodeId node, long theirs) {
        return Long.valueOf(theirs).equals(heard.get(node));
    }
}
