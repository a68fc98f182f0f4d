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

    private static final int BATCH_REGISTERS_MAX = 32;

    /// An empty register that is to be purged, with the replicas that have not yet confirmed that they hold it.
    private record Candidate(PaxosMessage.Purge purge, Set<NodeId> unconfirmedReplicas) {}

    private final ReplicaContext context;
    private final Registers registers;
    private final Acceptor acceptor;
    private final Proposer proposer;

    private final Map<Long, Candidate> candidates = new LinkedHashMap<>();
    private int pendingDecisions;
    private boolean isSearchDue;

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
        isSearchDue = true;
    }

    boolean needsTicks() {
        return isSearchDue;
    }

    /// Cleans the next few registers that are due, once the previous ones are finished.
    void cleanDueRegisters() {
        if (!isSearchDue || pendingDecisions > 0 || !candidates.isEmpty()) {
            return;
        }
        boolean isResponsible = acceptor.isVoter() && context.isPreferredProposer();
        // The other replicas search too, because the search removes the outdated entries of the expiry index that it
        // passes.
        List<Key> dueKeys = registers.dueKeys(isResponsible ? BATCH_REGISTERS_MAX : 1);
        isSearchDue = isResponsible && dueKeys.size() >= BATCH_REGISTERS_MAX;
        for (Key key : isResponsible ? dueKeys : List.<Key>of()) {
            if (context.step.hasBatchCapacity()) {
                clean(key);
            } else {
                isSearchDue = true;
            }
        }
    }

    /// Deletes the expired rows of a register. If the register is empty, asks all replicas whether they hold the
    /// same value.
    private void clean(Key key) {
        Proposal accepted = acceptor.held(key);
        Register register = new Register(key, accepted);
        List<NodeId> requiredReplicas = context.safeguards.has(Safeguard.PURGE_NEEDS_ALL)
                ? context.allNodes()
                : context.allNodes().stream().filter(context::isReachable).toList();
        if (!register.isEmpty()) {
            // Reading through the proposer deletes the expired rows.
            pendingDecisions++;
            proposer.read(key, _ -> pendingDecisions--);
        } else if (requiredReplicas.stream().allMatch(context::isReachable)) {
            var read = new PaxosMessage.Read(context.nextRequestId(), context.epoch(), key);
            var purge = new PaxosMessage.Purge(context.epoch(), key, accepted.ballot(), register.purgeHistory());
            candidates.put(read.requestId(), new Candidate(purge, new TreeSet<>(requiredReplicas)));
            requiredReplicas.forEach(node -> context.step.send(node, read));
        } else {
            postpone(key, accepted.ballot());
        }
    }

    /// Postpones the purge of a register. The delay grows with the time for which the register has been due, because
    /// a replica may be down for a long time.
    private void postpone(Key key, Ballot ballot) {
        Proposal accepted = acceptor.held(key);
        if (accepted.exists() && accepted.ballot().equals(ballot)) {
            long nowMillis = context.step.now().wallMillis();
            registers.postpone(
                    key, nowMillis + Math.max(context.settings.purgeMillis(), nowMillis - accepted.dueMillis()));
        }
    }

    /// Handles a replica's report of the ballot that it holds. Purges the register when all replicas have confirmed
    /// it.
    void onReply(NodeId from, PaxosMessage.Holds answer) {
        Candidate candidate = candidates.isEmpty() ? null : candidates.get(answer.requestId());
        if (candidate == null) {
            return;
        }
        PaxosMessage.Purge purge = candidate.purge();
        if (!answer.accepted().equals(purge.ballot())) {
            // This replica holds another value. Have the register accepted again, so that all replicas agree next
            // time.
            candidates.remove(answer.requestId());
            pendingDecisions++;
            proposer.rewrite(purge.key(), answer.accepted(), _ -> pendingDecisions--);
        } else if (candidate.unconfirmedReplicas().remove(from)
                && candidate.unconfirmedReplicas().isEmpty()) {
            candidates.remove(answer.requestId());
            acceptor.purge(purge);
            context.allNodes().stream()
                    .filter(node -> !node.equals(context.self))
                    .forEach(node -> context.step.send(node, purge));
        }
    }
}
