package io.murmur.consensus.group.leader;

import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.locks.Participation;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.engine.feed.Effects;
import io.murmur.engine.feed.FeedRecorder;
import io.murmur.engine.feed.FeedStatus;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.Cause;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.stream.Effect;
import io.murmur.engine.stream.FeedEntry;
import io.murmur.engine.stream.FeedStream;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import io.murmur.resp.FeedNames;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Appends the effects of a leader's changes to the change feed of its group, in the same log entry as those changes.
/// Each [LeaderTerm] has one instance. Not thread-safe.
///
/// Effects are recorded whenever the feed's row exists, whatever this node knows of the settings. A feed therefore has
/// no gaps. If one cannot be avoided, a new feed begins, and the positions of all readers fail.
///
/// A suspended feed has no readers, but is extended and trimmed like one that is on. It is deleted when it has been
/// suspended for its retention time. A row holds the start of that time, so that every leader counts from there.
final class ChangeFeed {

    /// How long the setting must be off before the feed is deleted. A new leader may have outdated settings.
    private static final int DELETE_AFTER_MILLIS = 10_000;

    /// The interval of trimming by age, and of new attempts to start.
    private static final int CHECK_MILLIS = 1_000;

    /// The effects of one command or transaction.
    ///
    /// @param transaction the id of a transaction across groups, or null
    private record Pending(
            List<Effect> effects,
            long millis,
            boolean isTransaction,
            @Nullable String transaction) {}

    private final NewestState newest;
    private final LockTable locks;
    private final GroupSettings settings;
    private final List<Pending> pending = new ArrayList<>();

    /// Whether the feed must begin anew, because changes may be missing in it.
    private boolean hasGap;

    /// A client's key that has the same name as the stream and so keeps the feed from starting, or null.
    private @Nullable Key obstacle;

    private @Nullable Now offSince;
    private @Nullable Now checked;

    /// The value of the row [HiddenKeys#FEED_SUSPENSION], or 0 if there is no such row.
    private long suspendedMillis;

    /// The time of the oldest entry. It is 0 if it is not known.
    private long oldestMillis;

    /// Whether the stream may keep entries beyond its share only because they are recent.
    private boolean hasSurplus;

    ChangeFeed(NewestState newest, LockTable locks, GroupSettings settings, boolean isLossAccepted) {
        this.newest = newest;
        this.locks = locks;
        this.settings = settings;
        newest.setHasFeed(newest.itemOf(HiddenKeys.FEED) != null);
        this.hasGap = isLossAccepted && newest.hasFeed();
        this.suspendedMillis = Pages.decodeCounter(newest.itemOf(HiddenKeys.FEED_SUSPENSION));
    }

    /// Takes the effects of a workspace whose changes join the open batch.
    void add(Workspace workspace, boolean isTransaction, GroupStep step) {
        FeedRecorder recorder = FeedRecorder.of(workspace);
        if (recorder == null) {
            return;
        }
        List<Effect> effects = recorder.effects();
        if (!effects.isEmpty()) {
            boolean isAtomic = effects.size() > 1 && effects.getLast().cause() == Cause.WRITE;
            pending.add(new Pending(
                    effects, newest.groupTime(step), isTransaction || isAtomic || recorder.hasSeveralCommands(), null));
        }
        FeedRecorder.Committed committed = recorder.committed();
        Effects staged = committed == null ? null : committed.effects();
        if (committed != null && staged != null) {
            boolean hasOneTime = settings.safeguards().has(Safeguard.FEED_HAS_TRANSACTION_TIME);
            pending.add(new Pending(
                    staged.list(), hasOneTime ? staged.millis() : newest.groupTime(step), true, committed.id()));
        } else if (committed != null) {
            hasGap = true;
        }
    }

    /// Returns whether the feed must be [updated][#update] before an operation runs.
    boolean isDueBefore(GroupOperation operation, GroupStep step) {
        if (!newest.hasFeed()) {
            return settings.environment().feed() != null && (obstacle == null || isCheckDue(step));
        }
        return hasGap
                || (!pending.isEmpty()
                        && readsFeed(operation)
                        && settings.safeguards().has(Safeguard.APPEND_BEFORE_FEED_IS_READ));
    }

    private static boolean readsFeed(GroupOperation operation) {
        for (Request command : operation.commands()) {
            for (int i = 1; i < command.size(); i++) {
                if (FeedNames.prefixIn(command.bytesAt(i)) != null) {
                    return true;
                }
            }
        }
        return operation instanceof GroupOperation.Cut || operation instanceof GroupOperation.DescribeFeed;
    }

    boolean hasPending() {
        return !pending.isEmpty() || hasGap;
    }

    /// Returns whether the feed must be started, suspended, trimmed or deleted, although nothing has changed.
    boolean needsUpkeep(GroupStep step) {
        FeedSettings wanted = settings.environment().feed();
        if (wanted == null && newest.hasFeed()) {
            offSince = Objects.requireNonNullElse(offSince, step.now());
            FeedSettings suspended = suspendedFeed();
            return isDeletionDue(step)
                    || (suspended != null
                            && isCheckDue(step)
                            && (suspendedMillis == 0 || isOldestDue(suspended, step)));
        }
        offSince = null;
        return wanted != null
                && isCheckDue(step)
                && (!newest.hasFeed() || suspendedMillis > 0 || isOldestDue(wanted, step));
    }

    private @Nullable FeedSettings suspendedFeed() {
        return settings.safeguards().has(Safeguard.KEEP_SUSPENDED_FEED)
                ? settings.environment().suspendedFeed()
                : null;
    }

    private boolean isOldestDue(FeedSettings wanted, GroupStep step) {
        long keptMillis = Math.min(wanted.retentionMillis(), hasSurplus ? FeedStream.RECENT_MILLIS : Long.MAX_VALUE);
        return oldestMillis < newest.groupTime(step) - keptMillis;
    }

    private boolean isCheckDue(GroupStep step) {
        return checked == null || step.now().hasReached(checked.nanosAfterMillis(CHECK_MILLIS));
    }

    private boolean isDeletionDue(GroupStep step) {
        if (offSince == null || !step.now().hasReached(offSince.nanosAfterMillis(DELETE_AFTER_MILLIS))) {
            return false;
        }
        FeedSettings suspended = suspendedFeed();
        return suspended == null
                || (suspendedMillis > 0 && newest.groupTime(step) - suspendedMillis > suspended.retentionMillis());
    }

    /// Starts, extends, suspends, trims or deletes the feed. Returns the changes, which must join the open batch.
    Workspace update(GroupStep step) {
        Workspace workspace = newest.openUnlimitedWorkspace(step);
        FeedSettings wanted = settings.environment().feed();
        FeedSettings suspended = suspendedFeed();
        boolean isCheck = isCheckDue(step);
        checked = isCheck ? step.now() : checked;
        if (newest.hasFeed() && wanted == null && isDeletionDue(step)) {
            FeedStream.stop(workspace);
            newest.setHasFeed(false);
        } else if (newest.hasFeed() && !hasGap) {
            extend(new FeedStream(workspace), wanted == null ? suspended : wanted, isCheck, workspace.wallMillis());
        } else if (newest.hasFeed() || (wanted != null && isNameFree(wanted))) {
            FeedStream.restart(workspace).save();
            newest.setHasFeed(true);
        }
        if (suspendedMillis == 0 && suspended != null && newest.hasFeed()) {
            suspendedMillis = Math.max(1, workspace.wallMillis());
            workspace.write(HiddenKeys.FEED_SUSPENSION, Pages.encodeCounter(suspendedMillis));
            // Writing the stream wakes its blocked readers, which then learn that the feed is off.
            new FeedStream(workspace).save();
        } else if (suspendedMillis > 0 && (wanted != null || !newest.hasFeed())) {
            suspendedMillis = 0;
            workspace.delete(HiddenKeys.FEED_SUSPENSION);
        }
        workspace.endCommand();
        pending.clear();
        hasGap = false;
        return workspace;
    }

    private boolean isNameFree(FeedSettings wanted) {
        byte[] name = Value.of(wanted.stream()).bytes();
        obstacle = IntStream.range(0, Key.DATABASES)
                .mapToObj(database -> Key.inDatabase(database, name))
                .filter(key -> newest.itemOf(key) != null)
                .findFirst()
                .orElse(null);
        return obstacle == null;
    }

    private void extend(FeedStream stream, @Nullable FeedSettings wanted, boolean checksAge, long wallMillis) {
        String first = checksAge ? stream.firstPosition() : "";
        for (Pending changes : pending) {
            long bytesBefore = stream.bytes();
            append(stream, changes, wallMillis);
            if (wanted != null) {
                stream.endChange(wanted, stream.bytes() - bytesBefore);
            }
        }
        stream.endAppending();
        if (wanted != null) {
            stream.trim(wanted, wallMillis, checksAge);
            hasSurplus = checksAge ? stream.hasSurplus(wanted) : stream.bytes() > wanted.shareBytes();
        }
        if (checksAge) {
            oldestMillis = stream.oldestMillis();
        } else if (!pending.isEmpty()) {
            oldestMillis = Math.min(oldestMillis, wallMillis);
        }
        if (!pending.isEmpty() || (checksAge && !first.equals(stream.firstPosition()))) {
            stream.save();
        }
    }

    private static void append(FeedStream stream, Pending changes, long wallMillis) {
        // A transaction within one group has no id of its own, so it uses the position before its first entry.
        String transaction = changes.isTransaction()
                ? Objects.requireNonNullElseGet(changes.transaction(), stream::lastPosition)
                : "";
        int left = changes.effects().size();
        for (Effect effect : changes.effects()) {
            boolean isEnd = --left == 0 && changes.isTransaction();
            stream.append(wallMillis, new FeedEntry(effect, changes.millis(), transaction, isEnd));
        }
    }

    /// Executes [GroupOperation.DescribeFeed].
    Reply status(Workspace workspace) {
        FeedSettings wanted = settings.environment().feed();
        if (wanted == null) {
            throw new Aborted("TRYAGAIN", "the change feed is being switched on or off");
        } else if (!newest.hasFeed()) {
            return Reply.error(
                    "the change feed cannot start, because the key " + wanted.stream() + " exists in database "
                            + Objects.requireNonNull(obstacle).database() + "; rename or delete that key");
        }
        long nowMillis = workspace.wallMillis();
        long openMillis = nowMillis;
        for (Participation open : locks.participations()) {
            Effects staged = open.changes().effects();
            if (staged != null && settings.safeguards().has(Safeguard.TRANSACTIONS_HOLD_COMPLETE_TIME)) {
                openMillis = Math.min(openMillis, staged.millis());
            }
        }
        // The write logs the group's time, so that no later leader has an earlier one.
        FeedStream stream = new FeedStream(workspace);
        stream.save();
        workspace.endCommand();
        return new FeedStatus(wanted.stream(), stream.firstPosition(), stream.lastPosition(), openMillis - 1, nowMillis)
                .toReply();
    }
}
