package io.murmur.consensus.paxos;

import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Deletes expired keys, and purges the registers of deleted keys. Only the first reachable voter of a group does
/// this work, for a few registers at a time. Not thread-safe.
///
/// A register is purged only when all replicas hold the same empty value. If any replica still held an older value,
/// the deleted key would come back.
final class Cleanup {

    private static final int REGISTERS_AT_ONCE = 32;

    /// An empty register that is to be purged, with the replicas that have not yet confirmed that they hold it.
    private record Candidate(PaxosMessage.Purge purge, Set<NodeId> missing) {}

    private final ReplicaContext context;
    private final Registers registers;
    private final Acceptor acceptor;
    private final Proposer proposer;

    private final Map<Long, Candidate> candidates = new LinkedHashMap<>();
    private int deciding;
    private boolean hasMore;

    Cleanup(ReplicaContext context, Registers registers, Acceptor acceptor, Proposer proposer) {
        this.context = context;
        this.registers = registers;
        this.acceptor = acceptor;
        this.proposer = proposer;
    }

    /// Abandons the pending purges when a new epoch begins, because the epoch may have additional replicas.
    void restart() {
        candidates.clear();
    }

    /// Postpones the purges that were not confirmed in time, and schedules the next search. Must be called about once
    /// a second.
    void runPeriodic() {
        candidates
                .values()
                .forEach(unconfirmed ->
                        postpone(unconfirmed.purge().key(), unconfirmed.purge().ballot()));
        candidates.clear();
        hasMore = true;
    }

    boolean needsTicks() {
        return hasMore;
    }

    /// Cleans the next few registers that are due, once the previous ones are finished.
    void proceed() {
        if (!hasMore || deciding > 0 || !candidates.isEmpty()) {
            return;
        }
        boolean isFirst = acceptor.isVoter()
                && context.reachesMajority()
                && context.replicas().voters().stream()
                        .filter(context::isReachable)
                        .limit(1)
                        .anyMatch(context.self::equals);
        // The other replicas search too, because the search removes the outdated entries of the expiry index that it
        // passes.
        List<Key> due = registers.due(isFirst ? REGISTERS_AT_ONCE : 1);
        hasMore = isFirst && due.size() >= REGISTERS_AT_ONCE;
        for (Key key : isFirst ? due : List.<Key>of()) {
            if (context.step.hasRoom()) {
                clean(key);
            } else {
                hasMore = true;
            }
        }
    }

    /// Deletes the expired rows of a register. If the register is empty, asks all replicas whether they hold the
    /// same value.
    private void clean(Key key) {
        Proposal held = acceptor.held(key);
        Register register = new Register(key, held);
        List<NodeId> needed = context.safeguards.has(Safeguard.PURGE_NEEDS_ALL)
                ? context.all()
                : context.all().stream().filter(context::isReachable).toList();
        if (!register.isEmpty()) {
            // Reading through the proposer deletes the expired rows.
            deciding++;
            proposer.read(key, _ -> deciding--);
        } else if (needed.stream().allMatch(context::isReachable)) {
            var read = new PaxosMessage.Read(context.nextRequestId(), context.epoch(), key);
            var purge = new PaxosMessage.Purge(context.epoch(), key, held.ballot(), register.purgeHistory());
            candidates.put(read.requestId(), new Candidate(purge, new TreeSet<>(needed)));
            needed.forEach(node -> context.step.send(node, read));
        } else {
            postpone(key, held.ballot());
        }
    }

    /// Postpones the purge of a register. The delay grows with the time for which the register has been due, because
    /// a replica may be down for a long time.
    private void postpone(Key key, Ballot ballot) {
        Proposal held = acceptor.held(key);
        if (held.exists() && held.ballot().equals(ballot)) {
            long now = context.step.now().wallMillis();
            registers.postpone(key, now + Math.max(context.settings.purgeMillis(), now - held.dueMillis()));
        }
    }

    /// Handles a replica's report of the ballot that it holds. Purges the register when all replicas have confirmed
    /// it.
    void answered(NodeId from, PaxosMessage.Holds answer) {
        Candidate candidate = candidates.isEmpty() ? null : candidates.get(answer.requestId());
        if (candidate == null) {
            return;
        }
        PaxosMessage.Purge purge = candidate.purge();
        if (!answer.accepted().equals(purge.ballot())) {
            // This replica holds another value. Have the register accepted again, so that all replicas agree next
            // time.
            candidates.remove(answer.requestId());
            deciding++;
            proposer.rewrite(purge.key(), answer.accepted(), _ -> deciding--);
        } else if (candidate.missing().remove(from) && candidate.missing().isEmpty()) {
            candidates.remove(answer.requestId());
            acceptor.purge(purge);
            context.all().stream()
                    .filter(node -> !node.equals(context.self))
                    .forEach(node -> context.step.send(node, purge));
        }
    }
}
