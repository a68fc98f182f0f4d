package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.Memory;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import io.murmur.machine.dialogue.Tally;
import io.murmur.machine.dialogue.Voters;

/// The phase of a write that detects a retry. It asks the replicas whether they remember the write's operation id.
/// This class is mutable.
public final class OperationLookup implements WritePhase {

    private final ReplicaRequest request;
    private final Target target;
    private final OperationId operation;
    private final Safeguards safeguards;
    private final Voters voters;
    private final int requiredReplies;
    private final ObjectMerge objectMerge;
    private final Poll poll;
    /// The replicas that have replied, but may have forgotten the operation.
    private final Tally unsureReplicas;
    private final boolean ignoresUnsureReplicas;
    private StoredObject merged = StoredObject.ABSENT;
    private boolean isSeen;
    /// Whether a node that remembers the operation has sent the state that followed from it.
    private boolean hasResult;

    /// Creates a lookup that waits for enough replicas that at least one of them must know of an earlier attempt.
    /// That number can exceed the write's own quorum, because a read that saw the attempt may have asked fewer
    /// replicas (found by simulation).
    public OperationLookup(Target target, ClientOperation.Put put, Level level, Safeguards safeguards) {
        this.request = new ReplicaRequest.Recall(target.routing(number()), put.key(), put.operation());
        this.target = target;
        this.operation = put.operation();
        this.safeguards = safeguards;
        this.voters = target.voters();
        this.requiredReplies = level.requiredWitnesses(voters.size());
        this.objectMerge = new ObjectMerge(safeguards);
        this.poll = new Poll(voters, requiredReplies, RetryPolicy.ENDLESS);
        this.unsureReplicas = new Tally(voters);
        this.ignoresUnsureReplicas = safeguards.has(Safeguard.RETRY_CHECK_NEEDS_HISTORY);
    }

    @Override
    public int number() {
        return Replication.REMEMBERED;
    }

    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        poll.send(request, timeoutMillis, now, out);
    }

    /// Handles the reply of a replica.
    ///
    /// @return whether enough replicas have replied
    public boolean onReply(NodeId replica, ReplicaReply.Recalled reply) {
        if (poll.agree(replica)) {
            merged = objectMerge.merge(merged, reply.object());
            isSeen |= reply.memory() == Memory.SEEN;
            hasResult |=
                    reply.memory() == Memory.SEEN && !mayLackResult(target, replica, operation, merged, safeguards);
            if (reply.memory() == Memory.FORGOTTEN && ignoresUnsureReplicas) {
                unsureReplicas.add(replica);
            }
        }
        return isComplete();
    }

    /// Returns whether `object` may be older than the operation, although its node remembers the operation. This
    /// can happen on a fallback node, which remembers the operation even after it has handed off the key. The retry
    /// then has no context to return.
    public static boolean mayLackResult(
            Target target, NodeId node, OperationId operation, StoredObject object, Safeguards safeguards) {
        return target.fallbacks().contains(node)
                && object.siblings().stream()
                        .noneMatch(sibling -> sibling.operation().equals(operation))
                && safeguards.has(Safeguard.RETRY_NEEDS_HELD_EVENT);
    }

    /// Returns whether the replies decide the lookup.
    ///
    /// A replica that may have forgotten the operation does not count, but the other replicas can still decide.
    /// Otherwise a single node could block retries for an hour, if it lost its data while its clock was ahead
    /// (found by simulation).
    private boolean isComplete() {
        // Even if a replica remembers the operation, wait for enough replies, so that the merged object is current.
        return isSeen ? poll.agreed() >= requiredReplies : isNew() || mayBeForgotten();
    }

    private boolean isNew() {
        return voters.count(replica -> poll.hasAgreed(replica) && !unsureReplicas.contains(replica)) >= requiredReplies;
    }

    private boolean mayBeForgotten() {
        return unsureReplicas.quorumOfUncounted() < requiredReplies;
    }

    /// Returns whether the operation was executed, was not executed, or may have been executed.
    public Memory memory() {
        return hasResult ? Memory.SEEN : !isSeen && isNew() ? Memory.NEVER : Memory.FORGOTTEN;
    }

    /// Returns the merged object of the replicas that have replied.
    public StoredObject object() {
        return merged;
    }
}
