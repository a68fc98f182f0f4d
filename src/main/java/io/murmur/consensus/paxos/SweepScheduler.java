package io.murmur.consensus.paxos;

import io.murmur.machine.Invariant;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides when a replica runs a [Sweep], a pass over all registers that brings the replica up to date, and for which
/// purpose. A replica runs only one sweep at a time. Not thread-safe.
final class SweepScheduler {

    private final Sweep.Parts parts;
    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final Ledger ledger;
    private final DigestExchange digestExchange;

    private @Nullable Sweep sweep;

    /// The surviving nodes of the current recovery. It is null if there is no recovery, or once it has filled this
    /// replica.
    private @Nullable Set<NodeId> recovery;

    private boolean isUpToDate;
    private boolean isMoveWanted;
    private boolean hasMoved;

    /// The number of ledger entries at the end of the last fill or move. Its result is durable when these entries are
    /// on disk.
    private long finishedEntries;

    SweepScheduler(Sweep.Parts parts, Ledger ledger) {
        this.parts = parts;
        this.context = parts.context();
        this.acceptor = parts.acceptor();
        this.ledger = ledger;
        this.digestExchange = new DigestExchange(context, ledger);
    }

    /// Cancels the running sweep and resets the progress of a move, because a new epoch has begun.
    void restart() {
        cancel();
        digestExchange.restart();
        isMoveWanted = false;
        hasMoved = false;
    }

    void cancel() {
        if (sweep != null) {
            sweep.end();
            sweep = null;
        }
    }

    /// Starts or ends a recovery. It has no effect on a voter.
    ///
    /// @param survivors the nodes whose data has survived, or null when the recovery is over
    void recover(@Nullable Set<NodeId> survivors) {
        Set<NodeId> next = acceptor.isVoter() ? null : survivors;
        if (!Objects.equals(next, recovery)) {
            recovery = next;
            cancel();
        }
    }

    /// Returns whether the first `entries` entries of the ledger include the result of the last fill or move.
    boolean isDurable(long entries) {
        return entries >= finishedEntries;
    }

    /// Returns whether a move may advance to its next stage, once the result is durable. If not, it schedules the
    /// sweep.
    boolean hasCaughtUp() {
        boolean needsSweep = context.replicas().isJoint() && context.safeguards.has(Safeguard.COMMIT_WHILE_MOVING);
        isMoveWanted = needsSweep;
        return acceptor.isVoter() && (hasMoved || !needsSweep);
    }

    /// Returns whether this replica has everything that a majority had when this process first asked.
    boolean isUpToDate() {
        return isUpToDate;
    }

    /// Requests the writes that this replica has missed while the node was down.
    ///
    /// @param mayAsk whether it is time to send the digests again
    /// @return whether the replica is making progress
    boolean catchUp(boolean mayAsk) {
        if (sweep == null && acceptor.isVoter()) {
            if (!digestExchange.hasMajority()) {
                if (mayAsk) {
                    // `true` tells the receivers that this replica is repairing itself, so that they do not start a
                    // repair too.
                    digestExchange.ask(true);
                }
            } else if (digestExchange.differences() == 0) {
                isUpToDate = true;
            } else {
                sweep = Sweep.repair(parts, digestExchange.differences());
            }
        }
        return sweep != null && !sweep.isStuck();
    }

    /// Compares the digests, and starts a repair if they keep differing. Must be called about once a second.
    void runPeriodic() {
        if (sweep == null && acceptor.isVoter() && context.safeguards.has(Safeguard.EXCHANGE)) {
            int ranges = digestExchange.check();
            if (ranges == 0) {
                digestExchange.ask(false);
            } else {
                sweep = Sweep.repair(parts, ranges);
            }
        }
    }

    void take(NodeId from, PaxosMessage.Summary summary) {
        if (acceptor.isVoter() && context.all().contains(from)) {
            digestExchange.take(from, summary, sweep != null);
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
        // A replica that does not vote must be filled first. A move takes precedence over a repair.
        if (sweep == null && !acceptor.isVoter()) {
            acceptor.beginFill();
            sweep = recovery == null || context.self.equals(context.replicas().joining())
                    ? Sweep.fill(parts)
                    : Sweep.recover(parts, survivorsAmong(recovery));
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

    /// Returns the replicas that a recovery reads from. If no replica of this group has survived, it returns all
    /// voters, and the group restarts with the data that they have now.
    private List<NodeId> survivorsAmong(Set<NodeId> named) {
        List<NodeId> voters = context.replicas().voters();
        List<NodeId> survivors = voters.stream().filter(named::contains).toList();
        if (survivors.isEmpty()) {
            return voters;
        }
        return context.safeguards.has(Safeguard.RECOVER_FROM_ALL) ? survivors : List.of(survivors.getFirst());
    }

    private void finish(Sweep done) {
        isUpToDate = true;
        switch (done.purpose) {
            case REPAIR -> digestExchange.swept(done.hasChanged());
            case MOVE -> {
                hasMoved = true;
                finishedEntries = ledger.entries();
            }
            case FILL, RECOVER -> {
                recovery = null;
                Invariant.check(!acceptor.isVoter(), "a replica must not vote while it is being filled");
                acceptor.endFill(done.purgeHistory());
                finishedEntries = ledger.entries();
            }
        }
    }
}
