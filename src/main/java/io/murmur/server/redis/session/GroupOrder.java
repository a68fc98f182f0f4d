package io.murmur.server.redis.session;

import io.murmur.consensus.group.GroupId;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Makes the commands of one connection take effect in order, even if they go to different Raft or Paxos groups. Used
/// only on the connection's event loop.
///
/// A command may be sent while earlier commands are still in flight in two cases:
///
/// - All of them go to the same Raft group, which executes commands in the order in which they were sent.
/// - All of them only read.
///
/// Otherwise the command waits for the replies to the earlier commands. Paxos groups and transactions across groups
/// do not preserve the order, so only reads overlap there.
public final class GroupOrder {

    private record Waiting(GroupId group, boolean isRead, boolean keepsOrder, Runnable start) {}

    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    /// The number of commands that were sent and have no reply yet.
    private int open;
    /// The group of the commands in flight; null if they are in several groups, or in a group that does not preserve
    /// the order.
    private @Nullable GroupId group;
    /// Whether all commands in flight only read.
    private boolean areReads;
    private boolean hasWritten;

    /// Runs `start` as soon as the command may be sent, possibly at once. The caller must call [#ended] when the
    /// command has its reply.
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

    /// Records that a command has its reply, and starts the waiting commands that may be sent now.
    public void ended() {
        open--;
        for (Waiting next = waiting.peek(); next != null && mayStart(next); next = waiting.peek()) {
            waiting.remove();
            start(next);
        }
    }

    /// Returns whether this connection has ever submitted a write to a group.
    public boolean hasWritten() {
        return hasWritten;
    }
}
