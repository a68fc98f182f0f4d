package io.murmur.leaderless.antientropy;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The anti-entropy state machine of one node, run by the background actor. It announces a digest of this node's data
/// to each peer in turn. When a peer announces a different digest, it starts an [Exchange] with that peer. One
/// exchange runs at a time.
///
/// The machine reaches this node's own replicas by sending messages to its own [NodeId], both to query them and to
/// store fetched data. Not thread-safe.
public final class ExchangeMachine implements ClusterMachine<ExchangeInput, ExchangeNotice> {

    /// The maximum number of consecutive announcements that are ignored because the peer seems to be behind.
    private static final int SKIPS_MAX = 2;

    private final NodeId self;
    private final ExchangeSettings settings;
    private final Budget budget;
    private final SyncTimes agreements;
    private final DialogueTable dialogues;
    /// For each peer, the number of its announcements that were ignored in a row.
    private final TreeMap<NodeId, Integer> skipCounts = new TreeMap<>();
    private final TreeMap<Long, DigestRequest> digestRequests = new TreeMap<>();
    /// The peers that announced a different digest while an exchange with another peer was running. Without this
    /// queue, a peer whose announcements always arrive at such a moment would never get an exchange.
    private final LinkedHashSet<NodeId> waitingPeers = new LinkedHashSet<>();

    private final PurgeEvidence purgeEvidence = new PurgeEvidence();
    private int sourcesNeeded;
    private @Nullable Exchange exchange;
    private final AnnouncePace pace;
    private ClusterState cluster;
    private int nextPeerIndex;
    private boolean isStarted;

    /// The reason for a pending request for this node's own digest. The digest is either announced to `peer`, or
    /// compared with the announcement of `peer`.
    ///
    /// @param announced the announcement of `peer`, or null if this node is about to announce
    private record DigestRequest(NodeId peer, SyncMessage.@Nullable Announced announced) {

        boolean replaces(DigestRequest other) {
            return peer.equals(other.peer) && (announced == null) == (other.announced == null);
        }
    }

    /// Creates the machine when the process starts.
    ///
    /// @param cluster the cluster state at the start. Each input brings a newer state
    /// @param dialogues provides the correlation ids for this start of the process
    public ExchangeMachine(ClusterState cluster, ExchangeSettings settings, DialogueTable dialogues) {
        this.self = cluster.self();
        this.cluster = cluster;
        this.settings = settings;
        this.budget = new Budget(settings.rate());
        this.agreements = new SyncTimes(settings.compareAllMillis());
        this.pace = new AnnouncePace(settings.intervalMillis());
        this.dialogues = dialogues;
    }

    @Override
    public void on(ExchangeInput input, ClusterState currentCluster, Now now, Outputs<ExchangeNotice> out) {
        cluster = currentCluster;
        switch (input) {
            case ExchangeInput.Announced(var from, var announcement) -> onAnnouncement(from, announcement, out);
            case ExchangeInput.Answered(var from, var reply) -> onReply(from, reply, now, out);
            case ExchangeInput.Stored(var reply) -> {
                if (exchange != null) {
                    exchange.onStored(reply, now, out);
                }
            }
            case ExchangeInput.Ticked(var needed, var clients, var changes, var freeing) -> {
                agreements.setFreeing(needed == 0 ? freeing : Collections.emptySet());
                sourcesNeeded = needed;
                budget.tick(clients);
                if (needed == 0) {
                    purgeEvidence.clear();
                }
                tick(changes, now, out);
            }
        }
        if (exchange != null && exchange.isDone()) {
            exchange = null;
            if (!waitingPeers.isEmpty()) {
                startExchange(waitingPeers.getFirst(), now, out);
            }
        }
    }

    /// Returns the peer of the running exchange, or null if no exchange is running.
    public @Nullable NodeId peer() {
        return exchange == null ? null : exchange.peer();
    }

    private void tick(long changes, Now now, Outputs<ExchangeNotice> out) {
        if (!isStarted) {
            isStarted = true;
            // Use a pseudo-random offset, so that nodes that start together do not always announce at the same
            // moments.
            long offsetMillis =
                    Math.floorMod(MerkleTree.itemOf(self.bits(), dialogues.requester()), settings.intervalMillis());
            pace.begin(offsetMillis, now);
        }
        List<NodeId> peers = cluster.peers();
        if (!peers.isEmpty() && pace.pollDue(changes, peers, now)) {
            requestLocalDigest(new DigestRequest(peers.get(nextPeerIndex % peers.size()), null), out);
            nextPeerIndex = (nextPeerIndex + 1) % peers.size();
        }
        if (exchange != null) {
            exchange.tick(now, out);
        }
    }

    private void onAnnouncement(NodeId from, SyncMessage.Announced announcement, Outputs<ExchangeNotice> out) {
        if (cluster.peers().contains(from)) {
            requestLocalDigest(new DigestRequest(from, announcement), out);
        }
    }

    /// Requests the digest of this node's replicas. A lost reply does no harm: the next announcement replaces the
    /// pending request.
    private void requestLocalDigest(DigestRequest request, Outputs<ExchangeNotice> out) {
        digestRequests.values().removeIf(request::replaces);
        long correlation = dialogues.open().next();
        digestRequests.put(correlation, request);
        // Asking for 0 symbols returns the plain list, with one item for each shared partition.
        out.send(self, new SyncRequest.DescribeHoldings(correlation, new Scope.Shared(request.peer()), 0));
    }

    private void onReply(NodeId from, SyncReply reply, Now now, Outputs<ExchangeNotice> out) {
        DigestRequest request = from.equals(self) ? digestRequests.remove(reply.correlation()) : null;
        if (request != null && reply instanceof SyncReply.HoldingsListed holdings) {
            onLocalDigest(request, holdings, now, out);
        } else if (exchange != null) {
            exchange.onReply(from, reply, now, out);
        }
    }

    private void onLocalDigest(
            DigestRequest request, SyncReply.HoldingsListed holdings, Now now, Outputs<ExchangeNotice> out) {
        long sum = Items.sumOf(holdings.items());
        NodeId peer = request.peer();
        SyncMessage.Announced peerAnnouncement = request.announced();
        if (peerAnnouncement == null) {
            out.send(peer, new SyncMessage.Announced(0, sum, holdings.applied()));
        } else if (sum == peerAnnouncement.sum() && !Exchange.copiesOperations(sourcesNeeded, settings)) {
            List<Integer> partitions = new ArrayList<>();
            for (int i = 0; i < holdings.items().size(); i++) {
                partitions.add(Items.partitionOf(holdings.items().get(i)));
            }
            waitingPeers.remove(peer);
            pace.recordAgreement(peer);
            agreements.recordAgreement(peer, partitions, now);
            out.publish(new ExchangeNotice.Agreed(peer, partitions));
        } else {
            pace.recordDifference(now);
            startOrQueue(peer, holdings.applied() > peerAnnouncement.applied(), now, out);
        }
    }

    private void startOrQueue(NodeId peer, boolean isAhead, Now now, Outputs<ExchangeNotice> out) {
        if (!shouldExchangeWith(peer, isAhead)) {
            return;
        }
        if (exchange == null) {
            startExchange(peer, now, out);
        } else if (!peer.equals(exchange.peer())) {
            waitingPeers.add(peer);
        }
    }

    /// Returns whether to start an exchange with `peer`. If this node has applied more events, it probably lacks
    /// nothing, and the peer will fetch from it. But both nodes may lack events, so the peer is skipped at most
    /// [#SKIPS_MAX] times in a row.
    ///
    /// A node that is rebuilding skips no peer, because it serves nothing until it has compared its data with
    /// enough peers. Also, if it was started from an old copy, its count may include events that the peers do not
    /// count.
    private boolean shouldExchangeWith(NodeId peer, boolean isAhead) {
        int skipCount = skipCounts.getOrDefault(peer, 0);
        boolean shouldSkip = isAhead && sourcesNeeded == 0 && skipCount < SKIPS_MAX;
        skipCounts.put(peer, shouldSkip ? skipCount + 1 : 0);
        return !shouldSkip;
    }

    private void startExchange(NodeId peer, Now now, Outputs<ExchangeNotice> out) {
        var requests = new RequestSender(settings.retryMillis(), settings.attemptsMax(), dialogues.open());
        var context = new ExchangePhase.Context(
                self,
                peer,
                settings,
                requests,
                new FetchedObjects(self, requests),
                budget,
                agreements,
                purgeEvidence,
                sourcesNeeded,
                null);
        waitingPeers.remove(peer);
        exchange = new Exchange(context, cluster);
        exchange.begin(now, out);
    }
}
