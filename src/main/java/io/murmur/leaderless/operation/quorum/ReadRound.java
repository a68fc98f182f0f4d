package io.murmur.leaderless.operation.quorum;

import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// One round of questions of a read: the replicas it has asked, their answers, and the merged object. Only one answer
/// of each replica counts.
///
/// Only the first replica sends a large object at once. The others send digests, and the object only if it differs.
/// Mutable, owned by one read.
public final class ReadRound {

    private final int number;
    private final Target target;
    private final ReadRequest request;
    private final int unaskedBytesMax;
    private final ObjectMerge merge;
    private final Map<NodeId, StoredObject> objects = new TreeMap<>();
    private final Map<NodeId, ObjectDigest> digests = new TreeMap<>();
    private final Set<NodeId> behind = new TreeSet<>();
    private StoredObject merged = StoredObject.ABSENT;
    private int asked;

    /// Nobody was asked yet.
    ///
    /// @param number of this round in the read's correlations
    /// @param unaskedBytesMax objects up to this size are sent by every replica
    public ReadRound(int number, Target target, ReadRequest request, int unaskedBytesMax, ObjectMerge merge) {
        this.number = number;
        this.target = target;
        this.request = request;
        this.unaskedBytesMax = unaskedBytesMax;
        this.merge = merge;
    }

    public int number() {
        return number;
    }

    /// Number of replicas that were asked.
    public int asked() {
        return asked;
    }

    /// Asks replicas until they are the quorum of the read.
    public void askQuorum(int waitsMillis, Outputs<?> out) {
        int quorum = request.level().readQuorum();
        askUpTo(quorum, waitsMillis, out);
        while (target.voters().isJoint()
                && asked < request.preferred().size()
                && target.voters().count(request.preferred().subList(0, asked)::contains) < quorum) {
            askUpTo(asked + 1, waitsMillis, out);
        }
    }

    /// Asks further replicas until `count` were asked.
    public void askUpTo(int count, int waitsMillis, Outputs<?> out) {
        for (; asked < count && asked < request.preferred().size(); asked++) {
            ask(request.preferred().get(asked), asked == 0, waitsMillis, out);
        }
    }

    /// Asks all replicas that have not answered, or were behind.
    public void askSilent(int waitsMillis, Outputs<?> out) {
        asked = request.preferred().size();
        for (NodeId replica : request.preferred()) {
            if (!objects.containsKey(replica) || behind.contains(replica)) {
                ask(replica, digests.containsKey(replica), waitsMillis, out);
            }
        }
    }

    /// Asks one replica.
    ///
    /// @param isWhole whether the object is wanted however large it is
    public void ask(NodeId replica, boolean isWhole, int waitsMillis, Outputs<?> out) {
        Routing routing = target.routing(number);
        int fullBytesMax = isWhole ? Integer.MAX_VALUE : unaskedBytesMax;
        ReplicaRequest question = request.seen().isEmpty()
                ? new ReplicaRequest.Read(routing, request.key(), fullBytesMax)
                : new ReplicaRequest.ReadAfter(routing, request.key(), fullBytesMax, request.seen());
        out.send(replica, question, waitsMillis);
    }

    /// Adds an object.
    ///
    /// @param isBehind whether the replica has not applied all events that the session has seen
    public void show(NodeId from, StoredObject object, boolean isBehind) {
        digests.remove(from);
        objects.put(from, object);
        if (isBehind) {
            behind.add(from);
        } else {
            behind.remove(from);
        }
    }

    /// Adds a digest.
    ///
    /// @return false if the replica's object arrived first, and makes the digest redundant
    public boolean tell(NodeId from, ObjectDigest digest) {
        if (objects.containsKey(from) && !behind.remove(from)) {
            return false;
        }
        objects.remove(from);
        digests.put(from, digest);
        return true;
    }

    /// Number of replicas that answered.
    public int count() {
        return objects.size() + digests.size();
    }

    /// The largest quorum among the replicas that have answered.
    public int quorum() {
        return target.voters().isJoint() ? target.voters().count(this::hasAnswered) : count();
    }

    private boolean hasAnswered(NodeId replica) {
        return isObjectOf(replica) || digests.containsKey(replica);
    }

    /// The largest quorum among the replicas that hold the merged object.
    public int quorumOfHolders() {
        return target.voters().count(this::isHeldBy);
    }

    /// Whether as many replicas as the read needs have answered or are reachable.
    public boolean canReachQuorum(Predicate<NodeId> isReachable) {
        int may = target.voters().count(replica -> hasAnswered(replica) || isReachable.test(replica));
        return may >= request.level().readQuorum();
    }

    /// The replicas that answered.
    List<NodeId> replicas() {
        List<NodeId> replicas = new ArrayList<>(objects.keySet());
        replicas.addAll(digests.keySet());
        return replicas;
    }

    /// Whether none of the replicas that answered has applied all events that the session has seen.
    public boolean areAllBehind() {
        return behind.size() == count();
    }

    /// Whether the object of this replica is known.
    public boolean isObjectOf(NodeId replica) {
        return objects.containsKey(replica);
    }

    /// All objects received.
    public List<StoredObject> objects() {
        return List.copyOf(objects.values());
    }

    /// Merges all objects.
    ///
    /// @return replicas whose digest differs from the merged object: their objects are needed, too
    public List<NodeId> merge() {
        merged = StoredObject.ABSENT;
        for (StoredObject object : objects.values()) {
            merged = merge.merge(merged, object);
        }
        List<NodeId> unlike = new ArrayList<>();
        if (!digests.isEmpty()) {
            ObjectDigest expected = ObjectDigest.of(merged);
            digests.forEach((replica, digest) -> {
                if (objects.isEmpty() || !digest.equals(expected)) {
                    unlike.add(replica);
                }
            });
        }
        return unlike;
    }

    /// The result of the last [#merge].
    public StoredObject merged() {
        return merged;
    }

    /// Whether this replica holds the merged object.
    public boolean isHeldBy(NodeId replica) {
        StoredObject object = objects.get(replica);
        return digests.containsKey(replica) || (object != null && object.equals(merged));
    }

    /// Number of replicas that hold the merged object.
    public int holders() {
        return digests.size()
                + (int) objects.values().stream().filter(merged::equals).count();
    }

    /// Whether the merged object lacks a value of `known` because it was superseded.
    public boolean supersedes(StoredObject known) {
        return merged.siblings().stream()
                .anyMatch(sibling ->
                        sibling.isValue() && known.context().covers(sibling.dot()) && !known.holds(sibling.dot()));
    }

    /// Whether this replica may have purged a delete that superseded a value of the merged object. That is not the
    /// case if it holds an event that the replicas with the value had seen: then it is only behind.
    public boolean mayHavePurged(NodeId replica) {
        StoredObject answer = objects.get(replica);
        return answer != null
                && merged.siblings().stream()
                        .anyMatch(sibling -> sibling.isValue()
                                && !answer.context().covers(sibling.dot())
                                && !isOnlyBehind(answer, sibling.dot()));
    }

    private boolean isOnlyBehind(StoredObject answer, Dot dot) {
        return answer.isKnown()
                && ((!digests.isEmpty() && knowsAllOf(merged, answer))
                        || objects.values().stream()
                                .anyMatch(object -> object.holds(dot) && knowsAllOf(object, answer)));
    }

    private static boolean knowsAllOf(StoredObject object, StoredObject answer) {
        return answer.siblings().stream().allMatch(sibling -> object.context().covers(sibling.dot()));
    }
}
