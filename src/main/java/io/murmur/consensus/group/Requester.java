package io.murmur.consensus.group;

import io.murmur.machine.NodeId;
import java.util.List;

/// Brings the commands of a node's clients to the replicas of one group, and sends them again until they are answered.
/// Each protocol has its own.
public interface Requester {

    void submit(GroupRequest call, int timeoutMillis, CallerStep step);

    void receive(NodeId from, GroupMessage.ToCaller message, CallerStep step);

    /// The group has other voters now.
    void follow(List<NodeId> next, CallerStep step);

    /// The group does not exist any more. Open requests end with their timeout.
    default void drop() {}

    /// Whether it wants to be told that time passes.
    boolean needsTicks();

    void tick(CallerStep step);
}
