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
import io.murmur.machine.dialogue.Patience;
import io.murmur.machine.dialogue.Poll;
import org.jspecify.annotations.Nullable;

/// Checks a refusal that depends on the local replica's state of the key. After a network partition that state may be
/// old; what a reader would see decides. Asks as many replicas as a read, but not more than the write itself needs: if
/// the write could succeed, it can also be refused. Mutable.
public final class RefusalCheck implements WritePhase {

    public static final int NUMBER = 4;

    private final NodeId self;
    private final ReplicaRequest question;
    private final Failure refusal;
    private final ObjectMerge merge;
    private final Poll poll;
    private StoredObject merged = StoredObject.ABSENT;
    private @Nullable StoredObject own;

    /// Creates the check of a refusal.
    ///
    /// @param needed number of replicas that must answer; the local one must in any case
    public RefusalCheck(Target target, Key key, int needed, Failure refusal, ObjectMerge merge) {
        this.self = target.self();
        this.question = new ReplicaRequest.Read(target.routing(NUMBER), key, Integer.MAX_VALUE);
        this.refusal = refusal;
        this.merge = merge;
        this.poll = new Poll(target.voters(), needed, Patience.ENDLESS);
    }

    @Override
    public int number() {
        return NUMBER;
    }

    @Override
    public void send(int waitsMillis, Now now, Outputs<?> out) {
        poll.ask(question, waitsMillis, now, out);
    }

    /// Adds the object of a replica.
    ///
    /// @return whether enough replicas have answered
    public boolean hear(NodeId replica, StoredObject object) {
        if (poll.agree(replica)) {
            merged = merge.merge(merged, object);
            own = replica.equals(self) ? object : own;
        }
        return own != null && poll.isEnough();
    }

    public Failure refusal() {
        return refusal;
    }

    /// The merged object, if the local replica lacks part of it; else null.
    public @Nullable StoredObject news() {
        return own != null && merged.equals(own) ? null : merged;
    }
}
