package io.murmur.consensus.paxos;

import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides when a replica runs a [Sweep], and for what. It runs one at a time. Not thread-safe.
final class Upkeep {

    private final Sweep.Parts parts;
    private final Site site;
    private final Acceptor acceptor;
    private final Ledger ledger;
    private final Summaries summaries;

    private @Nullable Sweep sweep;

    /// The nodes that a recovery has left, until it has filled this replica.
    private @Nullable Set<NodeId> recovery;

    private boolean isUpToDate;
    private boolean isMoveWanted;
    private boolean hasMoved;

    /// So many entries of the ledger hold what the last fill or move has done.
    private long finishedEntries;

    Upkeep(Sweep.Parts parts, Ledger ledger) {
        this.parts = parts;
        this.site = parts.site();
        this.acceptor = parts.acceptor();
        this.ledger = ledger;
        this.summaries = new Summaries(site, ledger);
    }

    /// A new epoch has begun.
    void restart() {
        cancel();
        summaries.restart();
        isMoveWanted = false;
        hasMoved = false;
    }

    void cancel() {
        if (sweep != null) {
            sweep.end();
            sweep = null;
        }
    }

    /// @param left the nodes whose data is all that an operator has left; null when that recovery is over
    void recover(@Nullable Set<NodeId> left) {
        Set<NodeId> next = acceptor.isVoter() ? null : left;
        if (!Objects.equals(next, recovery)) {
            recovery = next;
            cancel();
        }
    }

    /// Whether the result of the last fill or move is among so many entries of the ledger.
    boolean isDurable(long entries) {
        return entries >= finishedEntries;
    }

    /// Whether a move may go to its next stage, once that is durable. If not, it starts the work.
    boolean hasCaughtUp() {
        boolean needsSweep = site.replicas().isJoint() && site.safeguards.has(Safeguard.COMMIT_WHILE_MOVING);
        isMoveWanted = needsSweep;
        return acceptor.isVoter() && (hasMoved || !needsSweep);
    }

    /// Whether it has what a majority had when this process first asked.
    boolean isUpToDate() {
        return isUpToDate;
    }

    /// Asks for what it has missed while the node was down.
    ///
    /// @param mayAsk whether it is time to send the digests again
    /// @return whether it is making progress
    boolean catchUp(boolean mayAsk) {
        if (sweep == null && acceptor.isVoter()) {
            if (!summaries.hasMajority()) {
                if (mayAsk) {
                    summaries.ask(true);
                }
            } else if (summaries.differences() == 0) {
                isUpToDate = true;
            } else {
                sweep = Sweep.repair(parts, summaries.differences());
            }
        }
        return sweep != null && !sweep.isStuck();
    }

    /// Compares the digests. Call it about once a second.
    void look() {
        if (sweep == null && acceptor.isVoter() && site.safeguards.has(Safeguard.EXCHANGE)) {
            int ranges = summaries.look();
            if (ranges == 0) {
                summaries.ask(false);
            } else {
                sweep = Sweep.repair(parts, ranges);
            }
        }
    }

    void take(NodeId from, PaxosMessage.Summary summary) {
        if (acceptor.isVoter() && site.all().contains(from)) {
            summaries.take(from, summary, sweep != null);
        }
    }

    void take(NodeId from, PaxosMessage.Page page) {
        if (sweep != null) {
            sweep.take(from, page);
        }
    }

    boolean needsTicks() {
        return sweep != null;
    }

    void tick() {
        if (sweep != null) {
            sweep.tick();
        }
    }

    /// Begins, continues or ends a sweep.
    void proceed() {
        if (sweep == null && !acceptor.isVoter()) {
            acceptor.beginFill();
            sweep = recovery == null || site.self.equals(site.replicas().joining())
                    ? Sweep.fill(parts)
                    : Sweep.recover(parts, leftOf(recovery));
        } else if (isMoveWanted && !hasMoved && (sweep == null || sweep.purpose == Sweep.Purpose.REPAIR)) {
            cancel();
            sweep = Sweep.move(parts);
        }
        Sweep current = sweep;
        if (current != null) {
            current.proceed();
            if (current.isDone()) {
                sweep = null;
                finish(current);
            }
        }
    }

    /// If a recovery has left no replica of this group, the group begins with whatever its replicas have now.
    private List<NodeId> leftOf(Set<NodeId> named) {
        List<NodeId> voters = site.replicas().voters();
        List<NodeId> left = voters.stream().filter(named::contains).toList();
        if (left.isEmpty()) {
            return voters;
        }
        return site.safeguards.has(Safeguard.RECOVER_FROM_ALL) ? left : List.of(left.getFirst());
    }

    private void finish(Sweep done) {
        isUpToDate = true;
        switch (done.purpose) {
            case REPAIR -> summaries.swept(done.hasChanged());
            case MOVE -> {
                hasMoved = true;
                finishedEntries = ledger.entries();
            }
            case FILL, RECOVER -> {
                recovery = null;
                acceptor.admit(done.forgotten());
                finishedEntries = ledger.entries();
            }
        }
    }
}
