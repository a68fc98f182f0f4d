package io.murmur.consensus.group.caller;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The environment of a [Requester] such as [GroupCaller] during one step, that is, while it handles one input. It
/// provides the time and the reachability of nodes, and accepts messages to replicas and replies to clients.
public interface CallerStep {

    Now now();

    /// Returns the time at which the reply that is being handled reached this node.
    default long replyArrivedNanos() {
        return now().nanos();
    }

    /// Returns an object that records when the messages of this step leave the node.
    default Departure departure() {
        Departure immediate = new Departure();
        immediate.markSent(now().nanos());
        return immediate;
    }

    /// Returns whether this node has recently received a message from `node`.
    boolean isReachable(NodeId node);

    /// Returns whether replies from `node` are expected to be late, because that node or this one is busy with
    /// other commands.
    default boolean isDelayed(NodeId node) {
        return false;
    }

    void send(NodeId to, Message message);

    /// Lets this node's Paxos replica, if there is one, tell a proposer which ballot it now holds for the key of an
    /// attempt. The attempt itself must be sent next.
    default void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {}

    /// Delivers the reply to the client's request with this id.
    void answer(long id, Reply reply, Served served);

    /// Delivers the replies of a run or of combined writes, which share their times.
    default void answerAll(List<GroupRequest> requests, List<Reply> replies, Served served) {
        for (int i = 0; i < requests.size(); i++) {
            answer(requests.get(i).id(), replies.get(i), served);
        }
    }

    /// Reports that the request with this id got no reply in time.
    ///
    /// @param mayHaveRun whether the request may have taken effect, or may still take effect
    void giveUp(long id, boolean mayHaveRun);

    /// Returns whether the client of a blocking command is still connected and waiting.
    boolean isAwaited(long id);

    /// Delivers a published message or a keyspace event to the subscribers on this node.
    void deliver(Notice notice);

    /// Returns the measured round trip time of the link to `node`, without queueing. It is 0 for this node, and while
    /// there is no measurement. It affects only timing, and safety never depends on it.
    default long roundTripNanos(NodeId node) {
        return 0;
    }

    /// Returns the current state of this node's Raft replica of the group, or null if that replica cannot be a witness.
    default @Nullable Witness witness() {
        return null;
    }

    /// Returns the leader according to this node's Raft replica of the group, or null if there is no such replica or
    /// it knows no leader.
    default @Nullable NodeId knownLeader() {
        return null;
    }

    /// Offers a run to this node's replica of the group. A leader that has executed the run later replies to its id as
    /// to a single read. A follower sets its [ReadBasis] instead.
    ///
    /// @return whether the run has been executed
    default boolean executeLocally(ReadRun run) {
        return false;
    }

    /// Returns whether a transaction of short writes has the same results as its commands, as far as this node
    /// knows. That is not so with locks, a change feed, a size limit or full disks. On a slow disk, a transaction
    /// would also wait for its rows one after the other.
    default boolean mayCombineWrites() {
        return false;
    }

    /// Returns whether this node's follower can tell that the committed entries up to `index` change no row of `basis`.
    default boolean isUnchangedUpTo(long index, ReadBasis basis) {
        return false;
    }
}
