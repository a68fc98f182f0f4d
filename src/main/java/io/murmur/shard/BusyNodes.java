package io.murmur.shard;

import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Which nodes are slow to reply because they are running commands. For the thread of the shard.
///
/// A busy node says so several times a second in a frame of one byte, which earlier versions ignore. The others then
/// neither replace it as leader nor send its commands elsewhere. A node whose process is frozen or whose disk hangs
/// sends no such frames. No guarantee depends on them.
public final class BusyNodes {

    /// The thread of the sender is in one long task, and reads none of its links. Another thread sends this.
    public static final byte OCCUPIED = 'o';

    /// Commands wait in line at the sender.
    private static final byte BEHIND = 'b';

    private static final int VALID_MILLIS = 1_000;

    /// The shard looks at the time much more often than this, unless its thread is held up.
    private static final int STALL_MILLIS = 500;

    private final NodeId self;
    private final Supplier<Set<NodeId>> nodes;
    private final ShardLinks links;
    private final Map<NodeId, Long> untilNanos = new TreeMap<>();
    private Now now;
    private long stalledUntilNanos;
    private boolean isBehind;

    BusyNodes(NodeId self, Supplier<Set<NodeId>> nodes, ShardLinks links, Now now) {
        this.self = self;
        this.nodes = nodes;
        this.links = links;
        this.now = now;
        this.stalledUntilNanos = now.nanos();
    }

    /// The shard has looked at the time. After a stall of its thread, the replies of all nodes are waiting unread.
    void noteTime(Now later) {
        if (later.hasReached(now.nanosAfterMillis(STALL_MILLIS))) {
            stalledUntilNanos = later.nanosAfterMillis(STALL_MILLIS);
        }
        now = later;
    }

    /// A batch has used up its time with commands.
    void noteLateBatch() {
        isBehind = true;
    }

    /// Tells the others if this node is behind. Call it several times a second.
    void tick() {
        untilNanos.values().removeIf(now::hasReached);
        if (isBehind) {
            isBehind = false;
            receive(self, BEHIND);
            nodes.get().stream()
                    .filter(node -> !node.equals(self) && links.isReachable(node))
                    .forEach(node -> links.send(node, new byte[] {BEHIND}));
        }
    }

    /// Takes a frame of one byte.
    void receive(NodeId from, byte code) {
        if (code == OCCUPIED || code == BEHIND) {
            untilNanos.put(from, now.nanosAfterMillis(VALID_MILLIS));
        }
    }

    /// Whether replies of a node are late because it, or this node, is busy.
    boolean delays(NodeId node) {
        Long until = untilNanos.get(node);
        return !now.hasReached(stalledUntilNanos) || (until != null && !now.hasReached(until));
    }
}
