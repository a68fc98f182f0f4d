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

    private final Sweep.Dependencies dependencies;
    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final Ledger ledger;
    private final DigestExchange digestExchange;

    private @Nullable Sweep sweep;

    /// The surviving nodes of the current recovery. It is null if there is no recovery, or once it has filled this
    /// replica.
    private @Nullable Set<NodeId> recoverySurvivors;

    private boolean isUpToDate;
    private boolean isMoveWanted;
    private boolean hasMoved;

    /// The number of ledger entries at the end of the last fill or move. Its result is durable when these entries are
    /// on disk.
    private long entryCountAtFinish;

    SweepScheduler(Sweep.Dependencies dependencies, Ledger ledger) {
        this.dependencies = dependencies;
        this.context = dependencies.context();
        this.acceptor = dependencies.acceptor();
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
        Set<NodeId> newSurvivors = acceptor.isVoter() ? null : survivors;
        if (!Objects.equals(newSurvivors, recoverySurvivors)) {
            recoverySurvivors = newSurvivors;
            cancel();
        }
    }

    /// Returns whether the first `entries` entries of the ledger include the result of the last fill or move.
    boolean isDurable(long entries) {
        return entries >= entryCountAtFinish;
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
    /// @param maySendDigests whether it is time to send the digests again
    /// @return whether the replica is making progress
    boolean catchUp(boolean maySendDigests) {
        if (sweep == null && acceptor.isVoter()) {
            if (!digestExchange.hasMajority()) {
                if (maySendDigests) {
                    // `true` tells the receivers that this replica is repairing itself, so that they do not start a
                    // repair too.
                    digestExchange.sendDigests(true);
                }
            } else if (digestExchange.differingRanges() == 0) {
                isUpToDate = true;
            } else {
                sweep = Sweep.repair(dependencies, digestExchange.differingRanges());
            }
        }
        return sweep != null && !sweep.isStuck();
    }

    /// Compares the digests, and starts a repair if they keep differing. Must be called about once a second.
    void runPeriodic() {
        if (sweep == null && acceptor.isVoter() && context.safeguards.has(Safeguard.EXCHANGE)) {
            int ranges = digestExchange.checkForDueRanges();
            if (ranges == 0) {
                digestExchange.sendDigests(false);
            } else {
                sweep = Sweep.repair(dependencies, ranges);
            }
        }
    }

    void receive(NodeId from, PaxosMessage.Summary summary) {
        if (acceptor.isVoter() && context.allNodes().contains(from)) {
            digestExchange.receive(from, summary, sweep != null);
        }
    }

    void receive(NodeId from, PaxosMessage.Page page) {
        if (sweep != null) {
            sweep.receive(from, page);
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
            sweep = recoverySurvivors == null
                            || context.self.equals(context.replicas().joining())
                    ? Sweep.fill(dependencies)
                    : Sweep.recover(dependencies, survivorsAmong(recoverySurvivors));
        } else if (isMoveWanted && !hasMoved && (sweep == null || sweep.purpose == Sweep.Purpose.REPAIR)) {
            cancel();
            sweep = Sweep.move(dependencies);
        }
        Sweep runningSweep = sweep;
        if (runningSweep != null) {
            runningSweep.proceed();
            if (runningSweep.isDone()) {
                sweep = null;
                finish(runningSweep);
            }
        }
    }

    /// Returns the replicas that a recovery reads from. If no replica of this group has survived, it returns all
    /// voters, and the group restarts with the data that they have now.
    private List<NodeId> survivorsAmong(Set<NodeId> survivingNodes) {
        List<NodeId> voters = context.replicas().voters();
        List<NodeId> survivors =
                voters.stream().filter(survivingNodes::contains).toList();
        if (survivors.isEmpty()) {
            return voters;
        }
        return context.safeguards.has(Safeguard.RECOVER_FROM_ALL) ? survivors : List.of(survivors.getFirst());
    }

    private void finish(Sweep finishedSweep) {
        isUpToDate = true;
        switch (finishedSweep.purpose) {
            case REPAIR -> digestExchange.onRepairEnded(finishedSweep.hasChanged());
            case MOVE -> {
                hasMoved = true;
                entryCountAtFinish = ledger.entryCount();
            }
            case FILL, RECOVER -> {
                recoverySurvivors = null;
                Invariant.check(!acceptor.isVoter(), "a replica must not vote while it is being filled");
                acceptor.endFill(finishedSweep.purgeHistory());
                entryCountAtFinish = ledger.entryCount();
            }
        }
    }
}
