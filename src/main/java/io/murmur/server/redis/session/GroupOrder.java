package io.murmur.server.redis.session;

import io.murmur.consensus.group.GroupId;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Keeps the order in which the commands of a connection take effect, though their groups have several leaders.
/// For the event loop of the connection.
///
/// A Raft group keeps the order of what it is sent. So a command for another one waits until those before it are
/// answered, unless all of them only read. A Paxos group keeps no order, nor does a transaction across groups, so
/// only reads overlap there.
public final class GroupOrder {

    private record Waiting(GroupId group, boolean isRead, boolean keepsOrder, Runnable start) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /// How many commands are sent and not answered.
    private int open;
    /// Where they are, or null if in several groups or in one that keeps no order.
    private @Nullable GroupId group;
    private boolean areReads;
    private boolean hasWritten;

    /// Runs `start` when it is the turn of the command, perhaps at once. [#ended] says that the command is
    /// answered.
    ///
    /// @param keepsOrder whether the group executes commands in the order in which they are sent
    public void submit(GroupId wanted, boolean isRead, boolean keepsOrder, Runnable start) {
        hasWritten |= !isRead;
        Waiting one = new Waiting(wanted, isRead, keepsOrder, start);
        if (waiting.isEmpty() && mayStart(one)) {
            start(one);
        } else {
            waiting.add(one);
        }
    }

    private boolean mayStart(Waiting one) {
        return open == 0 || (one.keepsOrder() && one.group().equals(group)) || (areReads && one.isRead());
    }

    private void start(Waiting one) {
        group = one.keepsOrder() && (open == 0 || one.group().equals(group)) ? one.group() : null;
        areReads = one.isRead() && (open == 0 || areReads);
        open++;
        one.start().run();
    }

    public void ended() {
        open--;
        for (Waiting next = waiting.peek(); next != null && mayStart(next); next = waiting.peek()) {
            waiting.remove();
            start(next);
        }
    }

    /// Whether a leader was ever sent more than reads.
    public boolean hasWritten() {
        return hasWritten;
    }
}
