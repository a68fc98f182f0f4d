package io.murmur.server.redis.session;

import io.murmur.consensus.group.message.GroupId;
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

    private record PendingSend(GroupId group, boolean isRead, boolean keepsOrder, Runnable start) {}

    private final ArrayDeque<PendingSend> waiting = new ArrayDeque<>();
    /// The number of commands that were sent and have no reply yet.
    private int inFlight;
    /// The group of the commands in flight; null if they are in several groups, or in a group that does not preserve
    /// the order.
    private @Nullable GroupId group;
    /// Whether all commands in flight only read.
    private boolean areAllReads;
    private boolean hasWritten;

    /// Runs `start` as soon as the command may be sent, possibly at once. The caller must call [#onReply] when the
    /// command has its reply.
    ///
    /// @param mayOverlap whether the command only reads, and may overlap with other reads of any group
    /// @param keepsOrder whether the group executes commands in the order in which they are sent
    public void submit(GroupId target, boolean isRead, boolean mayOverlap, boolean keepsOrder, Runnable start) {
        if (tryStart(target, isRead, mayOverlap, keepsOrder)) {
            start.run();
        } else {
            waiting.add(new PendingSend(target, mayOverlap, keepsOrder, start));
        }
    }

    /// Returns whether a command may be sent at once. If so, it counts as in flight, as after [#submit].
    public boolean tryStart(GroupId target, boolean isRead, boolean mayOverlap, boolean keepsOrder) {
        hasWritten |= !isRead;
        return waiting.isEmpty() && admit(target, mayOverlap, keepsOrder);
    }

    private boolean admit(GroupId target, boolean isRead, boolean keepsOrder) {
        boolean isInOrder = keepsOrder && (inFlight == 0 || (group != null && group.number() == target.number()));
        if (inFlight > 0 && !isInOrder && !(areAllReads && isRead)) {
            return false;
        }
        group = isInOrder ? target : null;
        areAllReads = isRead && (inFlight == 0 || areAllReads);
        inFlight++;
        return true;
    }

    /// Records that a command has its reply, and starts the waiting commands that may be sent now.
    public void onReply() {
        inFlight--;
        PendingSend next = waiting.peek();
        while (next != null && admit(next.group(), next.isRead(), next.keepsOrder())) {
            waiting.remove();
            next.start().run();
            next = waiting.peek();
        }
    }

    /// Returns whether this connection has ever submitted a write to a group.
    public boolean hasWritten() {
        return hasWritten;
    }
}
