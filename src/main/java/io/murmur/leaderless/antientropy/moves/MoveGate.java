package io.murmur.leaderless.antientropy.moves;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.cluster.ring.LinkedCluster;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.MoveMark;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Stands between the pulls of a link and the replicas of this node, and holds back the sources of moves until their
/// targets are stored. Not thread-safe.
///
/// To a pull, a held object looks stored: the gate acknowledges it, and adds its events to the clocks that the pull
/// reads. So the rest of the partition goes on, and the object is not fetched again. If the gate has to discard it, the
/// running pulls have been told something wrong, and must end.
public final class MoveGate {
    /// The maximum number of requests for targets in progress. Further ones are ignored, and sent again later.
    private static final int INQUIRIES_MAX = 1_024;

    /// What the owner of the gate must do.
    public interface Owner {
        /// Passes a reply to the pulls, as if it came from a replica.
        void onStored(ReplicaReply reply);

        /// Lets the other replicas of this cluster fetch the partitions.
        void spread(List<Integer> partitions);

        /// Fetches the partitions from all linked clusters.
        void fetch(List<Integer> partitions);
    }

    private final MoveSettings settings;
    private final DialogueTable dialogues;
    private final Correlations correlations;
    private final TargetWatch watch;
    private final Releases releases;
    private final CompletePulls completePulls;
    private final OpenSpools spools = new OpenSpools();

    private final Map<Integer, HeldPartition> held = new TreeMap<>();
    /// The clocks that this node's replicas have last shown.
    private final Map<Integer, PartitionClock> clocks = new TreeMap<>();

    private final Map<Long, TargetInquiry> inquiries = new TreeMap<>();
    private final ArrayDeque<ReplicaReply> acknowledgements = new ArrayDeque<>();
    private final Set<Integer> unspread = new TreeSet<>();
    private List<ClusterId> links = List.of();
    private @Nullable ClusterState lastSeen;
    private boolean hasDiscarded;

    public MoveGate(MoveSettings settings, DialogueTable dialogues) {
        this.settings = settings;
        this.dialogues = dialogues;
        this.correlations = dialogues.openPermanent();
        this.watch = new TargetWatch(settings, correlations);
        this.releases = new Releases(correlations, settings.resendMillis());
        this.completePulls = new CompletePulls(settings);
    }

    /// Adapts to a new state of the cluster. Nothing that an unlinked cluster has sent may be stored any more.
    @SuppressWarnings("ReferenceEquality") // A state that does not change stays the same object.
    public void follow(ClusterState cluster) {
        if (cluster == lastSeen) {
            return;
        }
        lastSeen = cluster;
        if (!cluster.linked().ids().containsAll(links)) {
            discardAll();
        }
        links = cluster.linked().ids();
        spools.retain(links);
        List.copyOf(held.values()).stream()
                .filter(partition -> cluster.epochOf(partition.partition()) != partition.epoch())
                .forEach(partition -> discard(partition.partition()));
    }

    /// Forgets all held objects. They are fetched again.
    public void discardAll() {
        List.copyOf(held.keySet()).forEach(this::discard);
        clocks.clear();
        inquiries.clear();
        completePulls.clear();
    }

    /// Returns whether objects were discarded since the last call. The running pulls must then end before they get
    /// another input.
    public boolean takeDiscarded() {
        boolean result = hasDiscarded;
        hasDiscarded = false;
        return result;
    }

    private void discard(int partition) {
        held.remove(partition);
        releases.discard(partition);
        completePulls.want(partition);
        hasDiscarded = true;
    }

    /// Returns the outputs through which the pulls must send their messages.
    public <A> Outputs<A> guard(Outputs<A> out, Now now) {
        return new Outputs<>() {
            @Override
            public void send(NodeId to, Message message, int timeoutMillis) {
                if (!(message instanceof ReplicaRequest request && holds(request, now))) {
                    out.send(to, message, timeoutMillis);
                }
            }

            @Override
            public void publish(Message event) {
                out.publish(event);
            }
        };
    }

    /// Keeps a request of a pull from the replica and returns true, unless it may pass.
    private boolean holds(ReplicaRequest request, Now now) {
        Routing routing = request.routing();
        HeldPartition partition = held.get(routing.partition());
        if (partition != null && request instanceof ReplicaRequest.FillVoid adoption) {
            partition.defer(adoption);
            acknowledgements.add(new ReplicaReply.Stored(routing.correlation()));
            return true;
        }
        if (!(request instanceof ReplicaRequest.KeyChange change)
                || (partition == null
                        && request instanceof ReplicaRequest.Merge merge
                        && merge.object().superseded().isEmpty())) {
            return false;
        }
        PartitionClock stored = partition != null
                ? partition.stored()
                : Objects.requireNonNullElseGet(clocks.get(routing.partition()), PartitionClock::new);
        Arrival carried = Arrival.of(change, stored);
        Arrival arrival = request instanceof ReplicaRequest.SpoolRows page ? spools.add(page, carried, now) : carried;
        boolean mustWait = !arrival.marks().isEmpty() || (partition != null && partition.holds(change.key()));
        if (!mustWait || !settings.holdsSources()) {
            return false;
        } else if (held.values().stream().mapToLong(HeldPartition::bytes).sum() >= settings.heldBytesMax()) {
            // The pull goes on, but adopts nothing in this partition, and so fetches the object again later.
            acknowledgements.add(new ReplicaReply.Refused(routing.correlation(), Refusal.BEHIND));
            return true;
        }
        held.computeIfAbsent(routing.partition(), number -> new HeldPartition(number, routing.epoch(), stored))
                .hold(arrival, now);
        acknowledgements.add(new ReplicaReply.Stored(routing.correlation()));
        watch.hurry();
        return true;
    }

    /// Returns whether the keys of a partition may be compared. A comparison would fetch the held objects again. That
    /// is accepted for small ones that have just arrived, because under constant moves there always are some.
    public boolean mayCompare(int number) {
        HeldPartition partition = held.get(number);
        return partition == null
                || !(partition.isOverdue() || partition.objects().stream().anyMatch(HeldObject::endsSpool));
    }

    /// Returns the partitions in which writes of a linked cluster are held for longer than usual.
    public List<Integer> overdueOf(LinkedCluster linked) {
        return held.values().stream()
                .filter(HeldPartition::isOverdue)
                .filter(partition -> partition.received().minus(partition.stored()).byActor().keySet().stream()
                        .anyMatch(writer -> linked.knows(writer.node())))
                .map(HeldPartition::partition)
                .toList();
    }

    /// Takes note of a reply, and returns it as the pulls must see it.
    public SyncReply onReply(NodeId from, SyncReply reply, ClusterState cluster, Now now) {
        if (!dialogues.isOwn(reply.correlation())) {
            return reply;
        }
        TargetInquiry inquiry = inquiries.get(reply.correlation());
        if (inquiry != null) {
            inquiry.onReply(from, reply);
        }
        if (reply instanceof SyncReply.ClocksShown(var correlation, var shown) && from.equals(cluster.self())) {
            return new SyncReply.ClocksShown(
                    correlation, shown.stream().map(this::onOwnClock).toList());
        }
        LinkedCluster linked = cluster.linked().clusterOf(from);
        if (linked != null && reply instanceof SyncReply.MissingSent page) {
            completePulls.onPage(linked.id(), page, now);
        }
        return reply;
    }

    private ReplicaClock onOwnClock(ReplicaClock shown) {
        clocks.put(shown.partition(), shown.clock());
        HeldPartition partition = held.get(shown.partition());
        if (partition == null) {
            return shown;
        }
        partition.onClockShown(shown.clock());
        PartitionClock known = partition.received().minus(partition.stored());
        known.addAll(shown.clock());
        return new ReplicaClock(shown.partition(), shown.epoch(), shown.root(), shown.purgeEpoch(), known);
    }

    /// Handles a reply from a replica of this node.
    public void onStored(ReplicaReply reply, Now now) {
        if (reply instanceof ReplicaReply.Refused(_, var reason)
                && (reason == Refusal.DISK_FULL || reason == Refusal.ROTTEN)) {
            completePulls.onCannotStore(now);
        }
        Releases.Release release = releases.onReply(reply);
        if (release == null) {
            return;
        }
        HeldPartition partition = release.partition();
        if (!(reply instanceof ReplicaReply.Stored)) {
            discard(partition.partition());
            return;
        }
        HeldObject object = release.object();
        if (object != null) {
            partition.onStored(object).forEach(next -> releases.add(partition, next));
            releases.add(partition, partition.takeAdoptions());
            watch.hurry();
        }
        unspread.add(partition.partition());
    }

    /// Handles a message from the gate of a node of this cluster, which may be this node.
    public void onMessage(NodeId from, SyncMessage.OfMoves message, ClusterState cluster, Now now, Outputs<?> out) {
        switch (message) {
            case SyncMessage.TargetsShown reply -> watch.onShown(reply, cluster, now, out);
            case SyncMessage.AskTargets request -> {
                if (inquiries.size() < INQUIRIES_MAX) {
                    long correlation = correlations.next();
                    var inquiry = new TargetInquiry(from, request, now.nanosAfterMillis(settings.resendMillis() / 4));
                    inquiries.put(correlation, inquiry);
                    inquiry.begin(correlation, cluster, out);
                }
            }
        }
    }

    /// Does all that is due. It must be called after the pulls have handled an input.
    public void advance(Owner owner, ClusterState cluster, Now now, Outputs<?> out) {
        while (!acknowledgements.isEmpty()) {
            owner.onStored(acknowledgements.remove());
        }
        spools.expire(now);
        held.values().forEach(partition -> partition.checkAge(settings.resendMillis(), now));
        for (Iterator<TargetInquiry> all = inquiries.values().iterator(); all.hasNext(); ) {
            TargetInquiry inquiry = all.next();
            if (inquiry.isReady(now)) {
                all.remove();
                inquiry.finish(held, spools, completePulls, cluster, now, out);
            }
        }
        List<Integer> wanted = completePulls.takeWanted();
        if (!wanted.isEmpty()) {
            owner.fetch(wanted);
        }
        finishReleases(owner);
        if (held.isEmpty()) {
            watch.clear(now);
        } else {
            watchTargets(cluster, now, out);
            releases.send(cluster.self(), now, out);
        }
    }

    private void finishReleases(Owner owner) {
        List<Integer> done = unspread.stream()
                .filter(partition -> !releases.hasAnyOf(partition))
                .toList();
        for (int number : done) {
            unspread.remove(number);
            HeldPartition partition = held.get(number);
            if (partition != null) {
                releases.add(partition, partition.takeAdoptions());
                if (partition.isEmpty() && !releases.hasAnyOf(number)) {
                    held.remove(number);
                }
            }
        }
        if (!done.isEmpty()) {
            owner.spread(done);
        }
    }

    private void watchTargets(ClusterState cluster, Now now, Outputs<?> out) {
        if (watch.isDue(now)) {
            List<MoveMark> marks = held.values().stream()
                    .flatMap(partition -> partition.objects().stream())
                    .filter(object -> !object.isReleased())
                    .flatMap(object -> object.marks().stream())
                    .toList();
            watch.begin(marks, cluster, now, out);
        }
        WaitGraph graph = watch.finish(now);
        if (graph == null) {
            return;
        }
        for (HeldPartition partition : held.values()) {
            partition
                    .release(object ->
                            graph.allows(partition.partition(), object.owner().hash(), object.marks()))
                    .forEach(object -> releases.add(partition, object));
        }
    }
}
