package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.ExchangeSettings;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.List;
import java.util.TreeMap;

/// The state machine for asynchronous replication on one node. It announces to each peer the writes that were not sent
/// to it, and fetches the writes that peers announce. For each peer, at most one announcement is pending and at most
/// one pull is running.
///
/// The machine reaches this node's own replicas by sending messages to its own [NodeId], both to query them and to
/// store fetched data. Not thread-safe.
public final class PullMachine implements ClusterMachine<PullInput, ExchangeNotice> {

    private record Peer(Announcements announcements, FetchQueue fetches) {}

    private final NodeId self;
    private final ExchangeSettings settings;
    private final Announcements.Limits limits;
    private final DialogueTable dialogues;
    private final Correlations announcementIds;
    private final Budget budget;
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();
    private List<NodeId> peerIds = List.of();

    /// Creates the machine when the process starts.
    ///
    /// @param dialogues provides the correlation ids for this start of the process
    public PullMachine(NodeId self, PullSettings settings, DialogueTable dialogues) {
        this.self = self;
        this.settings = settings.catchUp();
        this.dialogues = dialogues;
        this.announcementIds = dialogues.openPermanent();
        this.budget = new Budget(settings.catchUp().rate());
        int attemptsMax = settings.catchUp().safeguards().has(Safeguard.NOTIFY_UNTIL_FETCHED) ? Integer.MAX_VALUE : 1;
        this.limits = new Announcements.Limits(
                Integer.MAX_VALUE, 1, RetryPolicy.fixedInterval(settings.resendMillis(), attemptsMax));
    }

    @Override
    public void on(PullInput input, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        updatePeers(cluster);
        switch (input) {
            case PullInput.Written(var partitions) -> onWritten(partitions, cluster, now);
            case PullInput.Notified(var from, var unpushed) -> onNotified(from, unpushed, cluster);
            case PullInput.Confirmed(var from, var pulled) -> onConfirmed(from, pulled, now, out);
            case PullInput.Answered(var from, var reply) ->
                peers.values().forEach(peer -> peer.fetches().onReply(from, reply, now, out));
            case PullInput.Stored(var reply) ->
                peers.values().forEach(peer -> peer.fetches().onStored(reply, now, out));
            case PullInput.Ticked() -> {
                peers.values().forEach(peer -> peer.announcements().tick(now, out));
                peers.values().forEach(peer -> peer.fetches().tick(now, out));
            }
        }
        FetchQueue.Listener listener = fetch -> confirm(fetch, out);
        for (Peer peer : peers.values()) {
            peer.announcements().send(now, out);
            peer.fetches().advance(listener, cluster, now, out);
        }
    }

    /// Follows the partition map. A peer could never confirm a partition that has moved away from either node.
    @SuppressWarnings("ReferenceEquality") // The list stays the same object while the map does not change.
    private void updatePeers(ClusterState cluster) {
        if (cluster.peers() != peerIds) {
            peerIds = cluster.peers();
            peers.keySet().retainAll(peerIds);
            for (NodeId id : peerIds) {
                Peer peer = peers.computeIfAbsent(
                        id,
                        _ -> new Peer(
                                new Announcements(id, announcementIds, limits), new FetchQueue(1, this::newContext)));
                var _ = peer.announcements().takeBack(partition -> !isShared(partition, id, cluster));
            }
        }
    }

    private ExchangePhase.Context newContext(NodeId peer) {
        var requests = new RequestSender(settings.retryMillis(), settings.attemptsMax(), dialogues.open());
        return ExchangePhase.Context.forSinglePhase(self, peer, settings, requests, budget);
    }

    private static boolean isShared(int partition, NodeId peer, ClusterState cluster) {
        return cluster.isReplica(partition) && cluster.partitionMap().isReplica(peer, partition);
    }

    private void onWritten(List<Integer> partitions, ClusterState cluster, Now now) {
        peers.forEach((id, peer) -> {
            for (int partition : partitions) {
                if (isShared(partition, id, cluster)) {
                    peer.announcements().add(partition, now.nanos());
                }
            }
        });
    }

    private void onNotified(NodeId from, SyncMessage.Unpushed unpushed, ClusterState cluster) {
        Peer peer = peers.get(from);
        if (peer == null) {
            return;
        }
        Fetch known = peer.fetches().find(from, unpushed.correlation());
        // The peer has only one pending announcement, so the others are obsolete.
        peer.fetches().removeIf(fetch -> !fetch.equals(known) && !fetch.isRunning());
        if (known == null) {
            peer.fetches().add(new Fetch(from, unpushed, Fetch.Kind.OBJECTS, null, cluster));
        } else {
            peer.fetches().repeat(known, unpushed.partitions());
        }
    }

    /// Confirms an announcement if all its partitions are fetched. Otherwise the task waits for the peer's resend.
    private static boolean confirm(Fetch fetch, Outputs<?> out) {
        boolean isComplete = fetch.unfetched().isEmpty();
        if (isComplete) {
            out.send(fetch.peer(), new SyncMessage.Pulled(fetch.announcement()));
        }
        return isComplete;
    }

    private void onConfirmed(NodeId from, SyncMessage.Pulled pulled, Now now, Outputs<ExchangeNotice> out) {
        Peer peer = peers.get(from);
        Backlog fetched = peer == null ? null : peer.announcements().onEnded(pulled.correlation(), List.of(), now);
        if (fetched != null && !fetched.isEmpty()) {
            out.publish(new ExchangeNotice.Pulled(from, fetched.ageNanos(now)));
        }
    }

    /// Returns the age of the oldest write that `peer` has not fetched, as far as this node knows.
    ///
    /// @return the age in nanoseconds, or 0 if the peer has fetched all writes
    public long replicationLagNanos(NodeId peer, Now now) {
        Peer known = peers.get(peer);
        return known == null ? 0 : known.announcements().behindNanos(now);
    }
}
