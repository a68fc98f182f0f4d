package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.quorum.Level;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaReply.Memory;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.Tally;
import io.murmur.machine.dialogue.Voters;

/// Asks replicas whether they remember a write that may have been sent before. Mutable.
public final class OperationLookup implements WritePhase {

    private final ReplicaRequest question;
    private final Voters voters;
    private final int needed;
    private final ObjectMerge merge;
    private final Poll poll;
    /// Replicas that answered, but may have forgotten the operation.
    private final Tally unsure;
    private final boolean countsWhoRemembers;
    private StoredObject merged = StoredObject.ABSENT;
    private boolean seen;

    /// Asks enough replicas that one must know of the operation. That can be more than this operation's own quorum,
    /// since a reader that saw it may have asked fewer replicas (found by simulation).
    public OperationLookup(Target target, ClientOperation.Put put, Level level, Safeguards safeguards) {
        this.question = new ReplicaRequest.Recall(target.routing(number()), put.key(), put.operation());
        this.voters = target.voters();
        this.needed = level.witnesses(voters.size());
        this.merge = new ObjectMerge(safeguards);
        this.poll = new Poll(voters, needed, Patience.ENDLESS);
        this.unsure = new Tally(voters);
        this.countsWhoRemembers = safeguards.has(Safeguard.COUNT_WHO_REMEMBERS);
    }

    @Override
    public int number() {
        return Replication.REMEMBERED;
    }

    @Override
    public void send(int waitsMillis, Now now, Outputs<?> out) {
        poll.ask(question, waitsMillis, now, out);
    }

    /// Adds the answer of a replica.
    ///
    /// @return whether enough replicas have answered
    public boolean hear(NodeId replica, ReplicaReply.Recalled reply) {
        if (poll.agree(replica)) {
            merged = merge.merge(merged, reply.object());
            seen |= reply.memory() == Memory.SEEN;
            if (reply.memory() == Memory.FORGOTTEN && countsWhoRemembers) {
                unsure.add(replica);
            }
        }
        return isComplete();
    }

    /// Replicas that may have forgotten the operation do not count, but the answers of others still do. Otherwise a
    /// single node could block retries for an hour: one that lost its data while its clock was ahead (found by
    /// simulation).
    private boolean isComplete() {
        return seen ? poll.agreed() >= needed : isNew() || mayBeForgotten();
    }

    private boolean isNew() {
        return voters.count(replica -> poll.hasAgreed(replica) && !unsure.has(replica)) >= needed;
    }

    private boolean mayBeForgotten() {
        return unsure.quorumOfOthers() < needed;
    }

    /// Whether the operation was executed, was not, or may have been.
    public Memory memory() {
        return seen ? Memory.SEEN : isNew() ? Memory.NEVER : Memory.FORGOTTEN;
    }

    /// The merged object of the replicas that answered.
    public StoredObject object() {
        return merged;
    }
}
