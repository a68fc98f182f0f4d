package io.murmur.leaderless.eviction;

import io.murmur.cluster.namespace.Namespace;
import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.namespace.Namespaces;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.replica.event.IndexRow;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.dialogue.Voters;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Compares a lane's victims with the other replicas before they are evicted. The lane chooses by its own rows, which
/// may lack an acknowledged `PERSIST`, a later expiry time, or some elements. Mutable, owned by one lane.
///
/// The reachable replicas are asked for the digest of each victim, and for the object if the digest differs. A replica
/// *agrees* if its object adds nothing to the examined one. Otherwise the lane merges that object, and the key stays.
///
/// | namespace | a victim is confirmed when |
/// |---|---|
/// | R + W > N, not sloppy | R replicas agree, including this one. They know every acknowledged write |
/// | any other | all replicas agree, except those that are unreachable or do not answer |
public final class VictimChecks {
    /// The component in the correlation ids of all lanes ([DialogueTable]). The lower numbers belong to coordinators
    /// and to the background actor.
    private static final int COMPONENT = 16;

    /// A correlation id ends with a sequence number and the partition, which routes the reply to its lane.
    private static final int PARTITION_BITS = 14;

    private static final long RESEND_MILLIS = 250;

    /// Attempts are counted instead of the time, so that a pause of this process does not make its peers look silent.
    private static final int ATTEMPTS_MAX = 6;

    /// How long the checks do not wait for a reachable replica that has failed to answer. An answer ends this
    /// period early.
    private static final long SILENT_MILLIS = 5_000;

    /// No further victims are chosen while the checks exceed one of these limits.
    private static final int CHECKS_MAX = 2048;

    private static final long OBJECT_BYTES_MAX = 4 << 20;

    /// The total size of the objects that one batch evicts, unless a single one is larger. The lane loads them all.
    private static final long BATCH_BYTES_MAX = 1 << 20;

    private static final class Check {
        private final Sweep.Examined victim;
        private final int namespace;
        private final Routing routing;
        private final Voters voters;
        private final int quorum;
        private final List<NodeId> agreeing = new ArrayList<>();

        /// The replicas that have another digest, and whose object has not arrived yet.
        private final List<NodeId> differing = new ArrayList<>();

        private int attempts;
        private long resendNanos;

        Check(Sweep.Examined victim, int namespace, Routing routing, Voters voters, int quorum) {
            this.victim = victim;
            this.namespace = namespace;
            this.routing = routing;
            this.voters = voters;
            this.quorum = quorum;
        }

        boolean lacksReplyOf(NodeId replica) {
            return !agreeing.contains(replica) && !differing.contains(replica);
        }
    }

    private final LaneRows rows;
    private final NamespaceSource source;
    private final Outputs<?> out;
    private final Safeguards safeguards;
    private final ObjectMerge objectMerge;
    private final Map<Long, Check> checks = new LinkedHashMap<>();
    private final Set<Key> keys = new LinkedHashSet<>();
    private final Map<NodeId, Long> silentUntilNanos = new TreeMap<>();

    /// The settings under which the current victims were chosen.
    private Namespaces namespaces;

    private long sequence;
    private long objectBytes;
    private boolean hasMoreConfirmed;

    /// @param out sends the requests to the other replicas
    /// @param boot a random number, so that replies to an earlier instance match no check
    public VictimChecks(LaneRows rows, NamespaceSource source, Outputs<?> out, Safeguards safeguards, long boot) {
        this.rows = rows;
        this.source = source;
        this.namespaces = source.current();
        this.out = out;
        this.safeguards = safeguards;
        this.objectMerge = new ObjectMerge(safeguards);
        this.sequence = boot;
    }

    /// Returns whether a reply belongs to the checks of some lane.
    public static boolean isOwn(ReplicaReply reply) {
        return reply.correlation() >>> (Long.SIZE - DialogueTable.REQUESTER_BITS) == COMPONENT;
    }

    /// Returns the partition of a reply for which [#isOwn] is true.
    public static int partitionOf(ReplicaReply reply) {
        return (int) reply.correlation() & ((1 << PARTITION_BITS) - 1);
    }

    /// Returns whether enough replicas are reachable to confirm a victim.
    static boolean canConfirm(Namespace namespace, int partition, ClusterState cluster) {
        Voters voters = cluster.replicasOf(partition).voters();
        return voters.count(cluster::isReachable) >= quorumOf(namespace, voters);
    }

    /// Returns the number of replicas that must agree, or 0 if those that answer are enough.
    private static int quorumOf(Namespace namespace, Voters voters) {
        return namespace.readsMeetWrites(voters.size()) ? Math.min(namespace.readQuorum(), voters.size()) : 0;
    }

    /// Starts to check a victim, and returns false if its key is already being checked.
    boolean start(Sweep.Examined victim, ClusterState cluster, Now now) {
        if (!keys.add(victim.key())) {
            return false;
        }
        int partition = victim.partition();
        long number = (sequence++ << PARTITION_BITS | partition) & (-1L >>> DialogueTable.REQUESTER_BITS);
        var routing = new Routing(DialogueTable.prefixOf(COMPONENT) | number, partition, cluster.epochOf(partition));
        Voters voters = cluster.replicasOf(partition).voters();
        int quorum = quorumOf(namespaces.of(victim.key()), voters);
        Check check = new Check(victim, namespaces.indexOf(victim.key()), routing, voters, quorum);
        check.agreeing.add(cluster.self());
        checks.put(routing.correlation(), check);
        objectBytes += victim.row().size();
        askForDigests(check, cluster, now);
        return true;
    }

    private void askForDigests(Check check, ClusterState cluster, Now now) {
        check.attempts++;
        check.resendNanos = now.nanosAfterMillis(RESEND_MILLIS);
        for (NodeId replica : check.voters.nodes()) {
            if (cluster.isReachable(replica) && check.lacksReplyOf(replica)) {
                ask(replica, check, 0);
            }
        }
    }

    private void ask(NodeId replica, Check check, int fullBytesMax) {
        var read = new ReplicaRequest.Read(check.routing, check.victim.key(), fullBytesMax);
        out.send(replica, read, (int) RESEND_MILLIS * ATTEMPTS_MAX);
    }

    /// Handles a reply. No batch may be in flight.
    ///
    /// A refusal does not count as an answer. If the checks have stopped waiting for its sender, it extends that
    /// period.
    ///
    /// @return the request with which the lane catches up, or null if the replica has reported nothing new
    public ReplicaRequest.@Nullable Merge onReply(NodeId from, ReplicaReply reply, Now now) {
        if (reply instanceof ReplicaReply.OfRead) {
            silentUntilNanos.remove(from);
        } else if (isSilent(from, now)) {
            silentUntilNanos.put(from, now.nanosAfterMillis(SILENT_MILLIS));
        }
        Check check = checks.get(reply.correlation());
        if (check == null || check.agreeing.contains(from)) {
            return null;
        }
        if (reply instanceof ReplicaReply.HeldDigest(_, var digest) && check.lacksReplyOf(from)) {
            if (digest.content() == check.victim.row().digest().content()) {
                check.agreeing.add(from);
            } else {
                check.differing.add(from);
                ask(from, check, Integer.MAX_VALUE);
            }
        } else if (reply instanceof ReplicaReply.Held(_, var object)) {
            if (addsToOwnObject(object, check.victim)) {
                checks.remove(reply.correlation());
                release(check);
                return new ReplicaRequest.Merge(withoutReply(check.routing), check.victim.key(), object, List.of());
            }
            check.differing.remove(from);
            check.agreeing.add(from);
        }
        return null;
    }

    /// Returns whether a replica's object has anything that the local object lacks. The local object may have
    /// changed since it was examined, but the lane then refuses the eviction anyway.
    private boolean addsToOwnObject(StoredObject object, Sweep.Examined victim) {
        if (!object.isKnown()) {
            return false;
        }
        StoredObject own = rows.object(victim.partition(), victim.key());
        return own == null || !objectMerge.merge(own, object).equals(own);
    }

    /// Returns the evictions for the lane's next batch. Also resends requests, and gives up checks.
    @SuppressWarnings("ReferenceEquality") // The settings stay the same object until a plan changes them.
    public List<ReplicaRequest.Evict> takeConfirmed(ClusterState cluster, Now now) {
        hasMoreConfirmed = false;
        if (namespaces != source.current()) {
            namespaces = source.current();
            checks.values().forEach(this::release);
            checks.clear();
        }
        if (checks.isEmpty()) {
            return List.of();
        }
        List<ReplicaRequest.Evict> evictions = new ArrayList<>();
        long batchBytes = 0;
        for (Iterator<Check> open = checks.values().iterator(); open.hasNext() && !hasMoreConfirmed; ) {
            Check check = open.next();
            boolean hasTimedOut = resendOrTimeOut(check, cluster, now);
            boolean isConfirmed = isConfirmed(check, cluster, now);
            if (isConfirmed) {
                IndexRow row = check.victim.row();
                evictions.add(new ReplicaRequest.Evict(
                        withoutReply(check.routing),
                        check.victim.key(),
                        row.digest().content()));
                batchBytes += row.size();
                hasMoreConfirmed = batchBytes >= BATCH_BYTES_MAX;
            }
            if (isConfirmed || hasTimedOut) {
                open.remove();
                release(check);
            }
        }
        return List.copyOf(evictions);
    }

    /// Returns whether the last attempt has timed out.
    private boolean resendOrTimeOut(Check check, ClusterState cluster, Now now) {
        if (!now.hasReached(check.resendNanos)) {
            return false;
        }
        if (check.attempts < ATTEMPTS_MAX) {
            askForDigests(check, cluster, now);
            return false;
        }
        for (NodeId replica : check.voters.nodes()) {
            if (cluster.isReachable(replica) && check.lacksReplyOf(replica)) {
                silentUntilNanos.put(replica, now.nanosAfterMillis(SILENT_MILLIS));
            }
        }
        return true;
    }

    private boolean isConfirmed(Check check, ClusterState cluster, Now now) {
        if (!safeguards.has(Safeguard.EVICT_AFTER_ASKING_REPLICAS)) {
            return true;
        }
        if (check.quorum > 0) {
            return check.voters.count(check.agreeing::contains) >= check.quorum;
        }
        for (NodeId replica : check.voters.nodes()) {
            if (check.lacksReplyOf(replica) && cluster.isReachable(replica) && !isSilent(replica, now)) {
                return false;
            }
        }
        return check.differing.isEmpty();
    }

    private boolean isSilent(NodeId replica, Now now) {
        Long untilNanos = silentUntilNanos.get(replica);
        return untilNanos != null && !now.hasReached(untilNanos);
    }

    private void release(Check check) {
        keys.remove(check.victim.key());
        objectBytes -= check.victim.row().size();
    }

    private static Routing withoutReply(Routing routing) {
        return new Routing(Routing.NO_REPLY, routing.partition(), routing.epoch());
    }

    /// Returns the size of the victims of a namespace and database that are still being checked.
    long pendingBytes(int namespace, int database) {
        long bytes = 0;
        for (Check check : checks.values()) {
            bytes += check.namespace == namespace && check.victim.key().database() == database
                    ? check.victim.bytes()
                    : 0;
        }
        return bytes;
    }

    boolean isFull() {
        return checks.size() >= CHECKS_MAX || objectBytes >= OBJECT_BYTES_MAX;
    }

    /// Returns whether [#takeConfirmed] may have left confirmed victims for the next batch.
    public boolean hasMoreConfirmed() {
        return hasMoreConfirmed;
    }
}
