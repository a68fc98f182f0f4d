package io.murmur.shard.peers;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.shard.context.ShardLinks;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Tracks which nodes reply slowly because they are executing commands. Used only on the shard's thread.
///
/// A busy node sends a one-byte frame several times a second, which older versions ignore. The other nodes then
/// neither replace that node as leader nor send its commands to another replica. A node whose process is frozen or
/// whose disk hangs sends no such frames, so it is still replaced. No guarantee depends on these frames.
public final class BusyNodes {

    /// The frame which says that the sender's shard is in one long task and is not reading its connections. Another
    /// thread of the sender sends this frame.
    public static final byte OCCUPIED = 'o';

    /// The frame which says that commands are queued at the sender.
    private static final byte BEHIND = 'b';

    private static final int REPORT_VALID_MILLIS = 1_000;

    /// The gap between two clock readings that counts as a stall. The shard reads the clock much more often, unless
    /// its thread is blocked.
    private static final int STALL_MILLIS = 500;

    private final NodeId self;
    private final Supplier<Set<NodeId>> nodes;
    private final ShardLinks links;
    private final Map<NodeId, Long> busyUntilNanos = new TreeMap<>();
    private Now now;
    private long stalledUntilNanos;
    private boolean isBehind;

    public BusyNodes(NodeId self, Supplier<Set<NodeId>> nodes, ShardLinks links, Now now) {
        this.self = self;
        this.nodes = nodes;
        this.links = links;
        this.now = now;
        this.stalledUntilNanos = now.nanos();
    }

    /// Records that the shard has read the clock. After a stall of this thread, the replies of all nodes are still
    /// unread in their sockets, so all nodes count as busy for a while.
    public void onTimeRead(Now newTime) {
        if (newTime.hasReached(now.nanosAfterMillis(STALL_MILLIS))) {
            stalledUntilNanos = newTime.nanosAfterMillis(STALL_MILLIS);
        }
        now = newTime;
    }

    /// Records that commands have used up the time budget of a batch.
    public void onBatchOverBudget() {
        isBehind = true;
    }

    /// Notifies the other nodes if commands are queued on this node. Must be called several times a second.
    public void tick() {
        busyUntilNanos.values().removeIf(now::hasReached);
        if (isBehind) {
            isBehind = false;
            // This node counts as busy for its own callers too.
            receive(self, BEHIND);
            nodes.get().stream()
                    .filter(node -> !node.equals(self) && links.isReachable(node))
                    .forEach(node -> links.send(node, new byte[] {BEHIND}));
        }
    }

    /// Handles a one-byte frame from a node.
    public void receive(NodeId from, byte code) {
        if (code == OCCUPIED || code == BEHIND) {
            busyUntilNanos.put(from, now.nanosAfterMillis(REPORT_VALID_MILLIS));
        }
    }

    /// Returns whether the replies of a node are late because that node or this node is busy.
    public boolean isBusy(NodeId node) {
        Long deadlineNanos = busyUntilNanos.get(node);
        return !now.hasReached(stalledUntilNanos) || (deadlineNanos != null && !now.hasReached(deadlineNanos));
    }
}
