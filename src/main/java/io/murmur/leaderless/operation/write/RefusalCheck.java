package io.murmur.leaderless.operation.write;

import io.murmur.leaderless.operation.message.Failure;
import io.murmur.leaderless.operation.quorum.Target;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.value.ObjectMerge;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import org.jspecify.annotations.Nullable;

/// The phase of a write that verifies a refusal of the local replica, such as "not a number". Such a refusal depends
/// on the contents of the key, and the local contents may be out of date after a network partition. The contents that
/// a read would return are decisive.
///
/// The check waits for as many replicas as a read, but not for more than the write itself needs. So whenever a write
/// could succeed, it can also be refused. This class is mutable.
public final class RefusalCheck implements WritePhase {

    public static final int PHASE_NUMBER = 4;

    private final NodeId self;
    private final ReplicaRequest request;
    private final Failure refusal;
    private final ObjectMerge objectMerge;
    private final Poll poll;
    private StoredObject merged = StoredObject.ABSENT;
    private @Nullable StoredObject localObject;

    /// Creates the check.
    ///
    /// @param requiredReplies the number of replicas that must reply. The local replica must always be among them
    public RefusalCheck(Target target, Key key, int requiredReplies, Failure refusal, ObjectMerge objectMerge) {
        this.self = target.self();
        this.request = new ReplicaRequest.Read(target.routing(PHASE_NUMBER), key, Integer.MAX_VALUE);
        this.refusal = refusal;
        this.objectMerge = objectMerge;
        this.poll = new Poll(target.voters(), requiredReplies, RetryPolicy.ENDLESS);
    }

    @Override
    public int number() {
        return PHASE_NUMBER;
    }

    @Override
    public void send(int timeoutMillis, Now now, Outputs<?> out) {
        poll.send(request, timeoutMillis, now, out);
    }

    /// Records the object that a replica has sent.
    ///
    /// @return whether enough replicas have replied
    public boolean onReply(NodeId replica, StoredObject object) {
        if (poll.agree(replica)) {
            merged = objectMerge.merge(merged, object);
            localObject = replica.equals(self) ? object : localObject;
        }
        return localObject != null && poll.hasQuorum();
    }

    public Failure refusal() {
        return refusal;
    }

    /// Returns the merged object if the local replica lacks part of it, and otherwise null.
    public @Nullable StoredObject missingState() {
        return localObject != null && merged.equals(localObject) ? null : merged;
    }
}
