package io.murmur.access.exchange;

import io.murmur.access.rules.UserTable;
import io.murmur.machine.NodeId;
import java.util.List;
import java.util.TreeSet;

/// A change of this node whose client waits until other nodes have stored it. Not thread-safe.
final class PendingChange {

    private final long id;
    private final UserTable users;
    private final long firstCorrelation;
    private final long startNanos;
    private final TreeSet<NodeId> holders = new TreeSet<>();

    /// @param users a table that includes the change
    /// @param firstCorrelation the correlation of the first comparison that includes the change
    PendingChange(long id, UserTable users, long firstCorrelation, long startNanos) {
        this.id = id;
        this.users = users;
        this.firstCorrelation = firstCorrelation;
        this.startNanos = startNanos;
    }

    long id() {
        return id;
    }

    /// Notes whether a message shows that its sender has stored the change. A node compares only stored users, and its
    /// whole table has no others.
    ///
    /// @param lastCorrelation the correlation of this node's latest comparison
    void onReceived(NodeId from, UserMessage.Table message, long lastCorrelation) {
        // The differences are also right if the correlation has wrapped around.
        boolean isReplyToLaterComparison =
                message.correlation() - firstCorrelation >= 0 && lastCorrelation - message.correlation() >= 0;
        boolean saysEqual = !message.isAll() && message.users().records().isEmpty();
        if ((saysEqual && isReplyToLaterComparison)
                || (message.isAll() && message.users().includes(users))) {
            holders.add(from);
        }
    }

    /// Returns those of `members` that are not known to have the change.
    List<NodeId> lackingAmong(List<NodeId> members) {
        return members.stream().filter(member -> !holders.contains(member)).toList();
    }

    /// Returns whether this node and the holders are a majority of the members.
    boolean isOnMajority(List<NodeId> otherMembers) {
        return 2 * lackingAmong(otherMembers).size() < otherMembers.size() + 1;
    }

    boolean isOverdue(long nowNanos) {
        return nowNanos - startNanos >= UserExchange.MAJORITY_TIMEOUT.toNanos();
    }
}
