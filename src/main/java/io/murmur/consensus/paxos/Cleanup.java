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

    private static final int AT_ONCE = 32;

    /// An empty register that is to be purged, with the replicas that have not yet confirmed that they hold it.
    private record Candidate(PaxosMessage.Purge purge, Set<NodeId> missing) {}

    private final Site site;
    private final Registers registers;
    private final Acceptor acceptor;
    private final Proposer proposer;

    private final Map<Long, Candidate> candidates = new LinkedHashMap<>();
    private int deciding;
    private boolean hasMore;

    Cleanup(Site site, Registers registers, Acceptor acceptor, Proposer proposer) {
        this.site = site;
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
    void look() {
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

    void proceed() {
        if (!hasMore || deciding > 0 || !candidates.isEmpty()) {
            return;
        }
        boolean isFirst = acceptor.isVoter()
                && site.reachesMajority()
                && site.replicas().voters().stream()
                        .filter(site::isReachable)
                        .limit(1)
                        .anyMatch(site.self::equals);
        // The other replicas search too, because the search removes the outdated entries of the expiry index that it
        // passes.
        List<Key> due = registers.due(isFirst ? AT_ONCE : 1);
        hasMore = isFirst && due.size() >= AT_ONCE;
        for (Key key : isFirst ? due : List.<Key>of()) {
            if (site.step.hasRoom()) {
                clean(key);
            } else {
                hasMore = true;
            }
        }
    }

    private void clean(Key key) {
        Proposal held = acceptor.held(key);
        Register register = new Register(key, held);
        List<NodeId> needed = site.safeguards.has(Safeguard.PURGE_NEEDS_ALL)
                ? site.all()
                : site.all().stream().filter(site::isReachable).toList();
        if (!register.isEmpty()) {
            deciding++;
            proposer.read(key, _ -> deciding--);
        } else if (needed.stream().allMatch(site::isReachable)) {
            var read = new PaxosMessage.Read(site.nextQuestion(), site.epoch(), key);
            var purge = new PaxosMessage.Purge(site.epoch(), key, held.ballot(), register.remains());
            candidates.put(read.question(), new Candidate(purge, new TreeSet<>(needed)));
            needed.forEach(node -> site.step.send(node, read));
        } else {
            postpone(key, held.ballot());
        }
    }

    /// Postpones the purge of a register. The delay grows with the time for which the register has been due, because
    /// a replica may be down for a long time.
    private void postpone(Key key, Ballot ballot) {
        Proposal held = acceptor.held(key);
        if (held.exists() && held.ballot().equals(ballot)) {
            long now = site.step.now().wallMillis();
            registers.postpone(key, now + Math.max(site.settings.purgeMillis(), now - held.dueMillis()));
        }
    }

    void answered(NodeId from, PaxosMessage.Holds answer) {
        Candidate one = candidates.isEmpty() ? null : candidates.get(answer.question());
        if (one == null) {
            return;
        }
        PaxosMessage.Purge purge = one.purge();
        if (!answer.accepted().equals(purge.ballot())) {
            candidates.remove(answer.question());
            deciding++;
            proposer.rewrite(purge.key(), answer.accepted(), _ -> deciding--);
        } else if (one.missing().remove(from) && one.missing().isEmpty()) {
            candidates.remove(answer.question());
            acceptor.purge(purge);
            site.all().stream().filter(node -> !node.equals(site.self)).forEach(node -> site.step.send(node, purge));
        }
    }
}
