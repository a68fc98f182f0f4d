package io.murmur.consensus.group.snapshot;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.message.GroupMessage.Range;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.raft.RaftStep;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The follower's side of a snapshot transfer: requests pages from the leader of one term, and applies them directly
/// to the replica's rows. [SnapshotSender] is the leader's side, and explains the protocol. Not thread-safe.
public final class SnapshotReceiver {

    private static final int RESEND_MILLIS = 300;
    private static final int RESEND_MILLIS_MAX = 5_000;
    /// The longest pause between two requests, however low the rate limit is. After a longer silence, the
    /// [SnapshotSender] could forget the transfer.
    private static final int PAUSE_MILLIS_MAX = 5_000;

    private static final int SCAN_ROWS_MAX = 500;

    public final long term;
    private final long transferId;
    private final Rows rows;
    private final Safeguards safeguards;
    /// The number of the last page that was applied, or 0 before the first page.
    private long appliedPage;
    private int resendMillis = RESEND_MILLIS;
    /// The time at which the next request is due.
    private long nextRequestNanos;
    /// The time until which the rate limit may delay the next request.
    private long pauseEndNanos;

    /// The state that came with the last page, or null unless a complete snapshot waits to be stored.
    private GroupMessage.@Nullable SnapshotEnd end;
    /// Whether the rows form one consistent state, and no further page has been requested since.
    private boolean isConsistent;

    /// Starts a transfer.
    ///
    /// @param transferId a random id for the transfer
    public SnapshotReceiver(long term, long transferId, Rows rows, Safeguards safeguards, RaftStep step) {
        this.safeguards = safeguards;
        this.term = term;
        this.transferId = transferId;
        this.rows = rows;
        this.nextRequestNanos = step.now().nanos();
        this.pauseEndNanos = step.now().nanosAfterMillis(PAUSE_MILLIS_MAX);
    }

    /// Returns whether the rate limit may delay the next request. It may not while the transfer lags behind the
    /// writes of clients, or after a long pause.
    public boolean mayPause(RaftStep step) {
        return !step.now().hasReached(pauseEndNanos);
    }

    /// Requests the next page if a request is due. Resends a request at growing intervals, because the page may be
    /// large and slow to arrive.
    ///
    /// @param since the log index up to which this replica's rows are already complete, or 0 if it may have no rows
    public void tick(NodeId leader, boolean isMember, long since, RaftStep step) {
        if (end == null && step.now().hasReached(nextRequestNanos)) {
            nextRequestNanos = step.now().nanosAfterMillis(resendMillis);
            resendMillis = Math.min(2 * resendMillis, RESEND_MILLIS_MAX);
            // The leader keeps the requested page for resending, so that page would be older than any log entries
            // that are applied in the meantime. The flag is therefore cleared, unless a test disables the safeguard.
            isConsistent &= !safeguards.has(Safeguard.REFUSE_PAGE_BEHIND_LOG);
            step.send(leader, new AskRows(term, isMember, transferId, since, appliedPage));
        }
    }

    /// Applies a page to the rows. Ignores any page other than the expected next one.
    ///
    /// @param keepsOwnCopies whether a local row stays if the page has a row of the same key and log index. The two
    ///     differ only if one of them is wrong, and the leader's must not gain a vote by replacing the other
    /// @return whether the page was applied
    public boolean apply(Page page, boolean keepsOwnCopies, RaftStep step) {
        if (page.transferId() != transferId || page.previous() != appliedPage || end != null) {
            return false;
        }
        appliedPage = page.number();
        if (page.range() != null) {
            replaceRange(page.range(), keepsOwnCopies && safeguards.has(Safeguard.SNAPSHOT_KEEPS_OWN_COPY));
        }
        page.changes().forEach((key, row) -> {
            if (row == null) {
                rows.remove(key);
            } else {
                rows.put(key, row);
            }
        });
        end = page.end();
        isConsistent = end != null;
        resendMillis = RESEND_MILLIS;
        nextRequestNanos = step.now().nanos();
        // A page without a range holds only changes. The transfer is then catching up with clients, and must not
        // pause.
        pauseEndNanos = step.now().nanosAfterMillis(page.range() == null ? 0 : PAUSE_MILLIS_MAX);
        return true;
    }

    private void replaceRange(Range range, boolean keepsOwnCopies) {
        TreeSet<Key> leaderKeys = new TreeSet<>(range.unchangedKeys());
        range.rows().forEach(keyedRow -> leaderKeys.add(keyedRow.key()));
        Map<Key, Long> ownIndexes = removeStaleRows(range, leaderKeys);
        for (KeyedRow sent : range.rows()) {
            if (!keepsOwnCopies
                    || !Objects.equals(ownIndexes.get(sent.key()), sent.row().index())) {
                rows.put(sent.key(), sent.row());
            }
        }
    }

    /// Deletes the local rows in a range whose keys the leader does not have. Returns the log indexes of the others.
    private Map<Key, Long> removeStaleRows(Range range, Set<Key> leaderKeys) {
        Map<Key, Long> remaining = new TreeMap<>();
        Key cursor = range.after();
        Key upTo = range.upTo();
        boolean hasMore = true;
        while (hasMore) {
            List<KeyedRow> localRows = rows.readPage(new WantedRows(cursor, SCAN_ROWS_MAX));
            hasMore = !localRows.isEmpty();
            for (KeyedRow keyedRow : localRows) {
                cursor = keyedRow.key();
                if (upTo != null && cursor.compareTo(upTo) > 0) {
                    return remaining;
                }
                if (leaderKeys.contains(cursor)) {
                    remaining.put(cursor, keyedRow.row().index());
                } else {
                    rows.remove(cursor);
                }
            }
        }
        return remaining;
    }

    /// Returns the state that came with the last page, or null unless a complete snapshot waits to be stored.
    public GroupMessage.@Nullable SnapshotEnd end() {
        return end;
    }

    /// Records that the snapshot is on disk. If the leader has again discarded the entries that follow it, the
    /// transfer continues with the rows that have changed since.
    public void onStored() {
        Invariant.check(end != null, "only a complete snapshot may be stored");
        end = null;
    }

    /// Returns whether the rows form one consistent state. Only then can the transfer continue after log entries have
    /// been applied to them.
    public boolean isConsistent() {
        return isConsistent;
    }
}
