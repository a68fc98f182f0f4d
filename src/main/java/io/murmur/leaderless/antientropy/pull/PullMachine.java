package io.murmur.leaderless.antientropy.pull;

import io.murmur.cluster.ring.ClusterMachine;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.antientropy.ExchangeNotice;
import io.murmur.leaderless.antientropy.ExchangePhase;
import io.murmur.leaderless.antientropy.Pull;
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
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The state machine for asynchronous replication on one node. It notifies each peer of the writes that were not sent
/// to it, and fetches the writes that peers announce. For each peer, at most one notification is unconfirmed and at
/// most one [Pull] is running.
///
/// The machine reaches this node's own replicas by sending messages to its own [NodeId], both to query them and to
/// store fetched data. Not thread-safe.
public final class PullMachine implements ClusterMachine<PullInput, ExchangeNotice> {

    private final NodeId self;
    private final PullSettings settings;
    private final RetryPolicy retryPolicy;
    private final DialogueTable dialogues;
    private final Correlations notificationIds;
    private final Budget budget;
    private final TreeMap<NodeId, PullNotice> notices = new TreeMap<>();
    private final TreeMap<NodeId, PeerPulls> pullsByPeer = new TreeMap<>();
    private List<NodeId> peers = List.of();

    /// The running pull from one peer, and the peer's notification that waits to be pulled next.
    private static final class PeerPulls {
        private @Nullable Pull running;
        private SyncMessage.@Nullable Unpushed queued;
        /// The id of the notification that was pulled last.
        private long notificationId;
        /// The partitions of that notification that no pull has fetched yet. While replicas move, most pulls miss a
        /// partition whose epoch has changed. The results of all pulls for one notification are therefore
        /// combined.
        private final TreeSet<Integer> unfetched = new TreeSet<>();

        /// Updates `unfetched` from a new or resent notification. Each message names all partitions for which the
        /// peer awaits a confirmation, and a resent message may name others too.
        void expect(SyncMessage.Unpushed unpushed) {
            if (unfetched.isEmpty() || unpushed.correlation() != notificationId) {
                notificationId = unpushed.correlation();
                unfetched.clear();
                unfetched.addAll(unpushed.partitions());
            } else {
                unfetched.retainAll(new TreeSet<>(unpushed.partitions()));
            }
        }
    }

    /// Creates the machine when the process starts.
    ///
    /// @param dialogues provides the correlation ids for this start of the process
    public PullMachine(NodeId self, PullSettings settings, DialogueTable dialogues) {
        this.self = self;
        this.settings = settings;
        this.dialogues = dialogues;
        this.notificationIds = dialogues.openPermanent();
        this.budget = new Budget(settings.catchUp().rate());
        boolean shouldResend = settings.catchUp().safeguards().has(Safeguard.NOTIFY_UNTIL_FETCHED);
        this.retryPolicy = RetryPolicy.fixedInterval(settings.resendMillis(), shouldResend ? Integer.MAX_VALUE : 1);
    }

    @Override
    public void on(PullInput input, ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        updatePeers(cluster, now, out);
        switch (input) {
            case PullInput.Written(var partitions) ->
                notices.values().forEach(notice -> notice.onWritten(partitions, cluster, now, out));
            case PullInput.Notified(var from, var unpushed) -> onNotification(from, unpushed, now, out);
            case PullInput.Confirmed(var from, var pulled) -> onConfirmation(from, pulled, now, out);
            case PullInput.Answered(var from, var reply) ->
                forEachRunningPull(pull -> pull.onReply(from, reply, now, out), now, out);
            case PullInput.Stored(var reply) -> forEachRunningPull(pull -> pull.onStored(reply, now, out), now, out);
            case PullInput.Ticked() -> {
                notices.values().forEach(notice -> notice.tick(now, out));
                forEachRunningPull(pull -> pull.tick(now, out), now, out);
            }
        }
    }

    /// Updates the peers and their notifications after the partition map has changed.
    @SuppressWarnings("ReferenceEquality") // The list stays the same object while the map does not change.
    private void updatePeers(ClusterState cluster, Now now, Outputs<ExchangeNotice> out) {
        List<NodeId> currentPeers = cluster.peers();
        if (currentPeers != peers) {
            peers = currentPeers;
            notices.keySet().retainAll(currentPeers);
            pullsByPeer.keySet().retainAll(currentPeers);
            for (NodeId peer : currentPeers) {
                notices.computeIfAbsent(peer, _ -> new PullNotice(peer, notificationIds, retryPolicy));
                pullsByPeer.computeIfAbsent(peer, _ -> new PeerPulls());
            }
            notices.values().forEach(notice -> notice.retainSharedPartitions(cluster, now, out));
        }
    }

    private void onNotification(NodeId from, SyncMessage.Unpushed unpushed, Now now, Outputs<ExchangeNotice> out) {
        PeerPulls pulls = pullsByPeer.get(from);
        if (pulls != null) {
            // Replace any queued notification: the peer has only one pending, so the older one is obsolete.
            pulls.queued = unpushed;
            startNext(from, pulls, now, out);
        }
    }

    private void startNext(NodeId from, PeerPulls pulls, Now now, Outputs<ExchangeNotice> out) {
        SyncMessage.Unpushed unpushed = pulls.queued;
        if (pulls.running == null && unpushed != null) {
            pulls.queued = null;
            var requests = new RequestSender(
                    settings.catchUp().retryMillis(), settings.catchUp().attemptsMax(), dialogues.open());
            var context = ExchangePhase.Context.forSinglePhase(self, from, settings.catchUp(), requests, budget);
            pulls.expect(unpushed);
            Pull pull = new Pull(context, unpushed.partitions(), false);
            pulls.running = pull;
            pull.begin(now, out);
        }
    }

    private void forEachRunningPull(Consumer<Pull> action, Now now, Outputs<ExchangeNotice> out) {
        for (Map.Entry<NodeId, PeerPulls> entry : pullsByPeer.entrySet()) {
            PeerPulls pulls = entry.getValue();
            Pull pull = pulls.running;
            if (pull != null) {
                action.accept(pull);
                if (pull.isDone()) {
                    confirmIfComplete(entry.getKey(), pulls, pull, out);
                    pulls.running = null;
                    startNext(entry.getKey(), pulls, now, out);
                }
            }
        }
    }

    /// Confirms a notification once all its partitions are fetched. Until then the peer resends it.
    private static void confirmIfComplete(NodeId peer, PeerPulls pulls, Pull pull, Outputs<ExchangeNotice> out) {
        SyncMessage.Unpushed queued = pulls.queued;
        boolean isResent = queued != null && queued.correlation() == pulls.notificationId;
        if (queued != null && isResent) {
            pulls.expect(queued);
        }
        pull.fetchedPartitions().forEach(pulls.unfetched::remove);
        if (pulls.unfetched.isEmpty()) {
            out.send(peer, new SyncMessage.Pulled(pulls.notificationId));
            pulls.queued = isResent ? null : queued;
        }
    }

    private void onConfirmation(NodeId from, SyncMessage.Pulled pulled, Now now, Outputs<ExchangeNotice> out) {
        PullNotice notice = notices.get(from);
        long lagNanos = notice == null ? -1 : notice.onConfirmation(pulled.correlation(), now, out);
        // A negative value means that the confirmation matches no pending notification.
        if (lagNanos >= 0) {
            out.publish(new ExchangeNotice.Pulled(from, lagNanos));
        }
    }

    /// Returns the age of the oldest write that `peer` has not fetched, as far as this node knows.
    ///
    /// @return the age in nanoseconds, or 0 if the peer has fetched all writes
    public long replicationLagNanos(NodeId peer, Now now) {
        PullNotice notice = notices.get(peer);
        return notice == null ? 0 : notice.replicationLagNanos(now);
    }
}
