package io.murmur.consensus.group.snapshot;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.locks.Participation;
import io.murmur.consensus.group.message.CutStep;
import io.murmur.consensus.group.message.FrozenGroup;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.message.TransactionStep;
import io.murmur.consensus.group.rows.FrozenRows;
import io.murmur.engine.CommandDefect;
import io.murmur.engine.keyspace.Aborted;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.engine.stream.FeedStream;
import io.murmur.machine.Key;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds the consistent cuts that a leader keeps for running backups, and executes each [CutStep]. A *cut* consists
/// of the frozen rows of several groups, and contains each transaction across groups either completely or not at all.
/// Each `LeaderTerm` has one instance. Not thread-safe.
///
/// A backup first tells all groups to delay their commits, and then freezes each group. A transaction commits first
/// in its [home group][TransactionHeader#home]. So either the home group committed it before any group was frozen, or
/// no frozen group has committed it. In the first case the home group still remembers the commit, unless all
/// participants have applied it, and the backup can add it to the other groups. See `src/docs/internals/backup.md`.
public final class Cuts {

    /// The longest time for which commits are delayed. Their coordinators time out one second later.
    private static final int HOLD_MILLIS_MAX = 2_000;

    /// The time after which an unused cut is released, for example because the backup was killed.
    private static final int IDLE_TIMEOUT_MILLIS = 300_000;

    private static final int CUTS_MAX = 4;
    private static final int PAGE_ROWS = 1_000;
    private static final int PAGE_BYTES = 128 << 10;
    private static final int ARGUMENT_INDEX = 3;

    /// This group's part of one cut. It delays commits until it is frozen.
    private static final class Cut {
        /// A random number that identifies this hold. The backup compares it to detect a hold that has expired
        /// and been renewed.
        private final long mark;
        private long expiryNanos;
        /// The frozen rows, or null before [CutStep#FREEZE].
        private @Nullable FrozenRows rows;
        /// The transactions that were open in this group when it was frozen.
        private List<Participation> openTransactions = List.of();
        private Reply freezeReply = Replies.NULL;

        /// The number of rows to read for the next page. It follows the number that fitted into the last page, so
        /// that few rows are read and then not used.
        private int pageRows = PAGE_ROWS;

        private Cut(long mark, long expiryNanos) {
            this.mark = mark;
            this.expiryNanos = expiryNanos;
        }
    }

    private final LockTable locks;
    private final Supplier<FrozenRows> freezeNewest;
    private final Safeguards safeguards;

    /// The cuts by id, oldest first.
    private final LinkedHashMap<String, Cut> cuts = new LinkedHashMap<>();

    /// Creates an instance without cuts.
    ///
    /// @param freezeNewest freezes the rows with all changes that the leader has made, committed or not
    public Cuts(LockTable locks, Supplier<FrozenRows> freezeNewest, Safeguards safeguards) {
        this.locks = locks;
        this.freezeNewest = freezeNewest;
        this.safeguards = safeguards;
    }

    /// Returns whether the leader must decline an operation, because it could apply or forget a commit while a cut
    /// delays commits. The caller resends the operation later.
    public boolean mustDelay(GroupOperation operation, Now now) {
        return !cuts.isEmpty()
                && (operation instanceof TransactionStep.Decide
                        || operation instanceof TransactionStep.Finish
                        || operation instanceof TransactionStep.Forget)
                && safeguards.has(Safeguard.HOLD_COMMITS_FOR_CUT)
                && cuts.values().stream().anyMatch(cut -> cut.rows == null && !now.hasReached(cut.expiryNanos));
    }

    /// Executes a `KV.CUT` command and returns its reply.
    ///
    /// @param arrivalSequence the value of [LockTable#sequence] when the command arrived
    /// @throws KeyLocked if the command has to wait for a transaction
    public Reply execute(Request command, long arrivalSequence, Workspace keys, Now now) {
        expire(now);
        try {
            return dispatch(command, arrivalSequence, keys, now);
        } catch (CommandError error) {
            return error.reply();
        } catch (MalformedBytes malformed) {
            return Reply.error(String.valueOf(malformed.getMessage()));
        } catch (IllegalArgumentException | IndexOutOfBoundsException defect) {
            // A corrupt collection must fail only this command. Otherwise it would crash one leader after another.
            throw new CommandDefect(CutStep.COMMAND, defect);
        }
    }

    private Reply dispatch(Request command, long arrivalSequence, Workspace keys, Now now) {
        String id = command.text(2);
        Cut cut = cuts.get(id);
        if (cut != null && cut.rows != null) {
            cut.expiryNanos = now.nanosAfterMillis(IDLE_TIMEOUT_MILLIS);
        }
        byte[] argument = command.size() > ARGUMENT_INDEX ? command.bytesAt(ARGUMENT_INDEX) : new byte[0];
        Key after = command.size() > ARGUMENT_INDEX ? Key.ofOwned(argument) : null;
        return switch (CutStep.of(command)) {
            case DRAIN -> {
                locks.checkPreparedTwoPhase(arrivalSequence);
                yield Replies.OK;
            }
            case KEEP -> Replies.OK;
            // A repeated HOLD returns the mark of the first one.
            case HOLD -> Reply.number((cut == null ? startHold(id, keys, now) : cut).mark);
            case FREEZE -> freeze(requireCut(cut), keys, now);
            case COMMIT -> commit(requireCut(cut), new BytesReader(argument));
            case PAGE -> page(requireCut(cut), after, Key.ALL_DATABASES);
            case FENCES -> page(requireCut(cut), after, HiddenKeys.FENCE_DATABASES);
            case REPLIES -> page(requireCut(cut), after, HiddenKeys.REPLY_DATABASES);
            case ROWS -> rows(requireFrozenRows(cut), new BytesReader(argument));
            case END -> {
                release(cuts.remove(id));
                yield Replies.OK;
            }
        };
    }

    private Cut startHold(String id, Workspace keys, Now now) {
        if (cuts.size() == CUTS_MAX) {
            release(cuts.pollFirstEntry().getValue());
        }
        Cut cut = new Cut(keys.random().nextLong(), now.nanosAfterMillis(HOLD_MILLIS_MAX));
        cuts.put(id, cut);
        return cut;
    }

    private static Cut requireCut(@Nullable Cut cut) {
        if (cut == null) {
            throw cutLostError();
        }
        return cut;
    }

    private static FrozenRows requireFrozenRows(@Nullable Cut cut) {
        FrozenRows rows = requireCut(cut).rows;
        if (rows == null) {
            throw cutLostError();
        }
        return rows;
    }

    private static Aborted cutLostError() {
        return new Aborted(CutStep.LOST, "the group has a new leader, or the backup was too slow");
    }

    private Reply freeze(Cut cut, Workspace keys, Now now) {
        if (cut.rows == null) {
            FrozenRows rows = freezeNewest.get();
            cut.rows = rows;
            cut.openTransactions = locks.participations();
            cut.expiryNanos = now.nanosAfterMillis(IDLE_TIMEOUT_MILLIS);
            FeedSettings feed = rows.find(HiddenKeys.FEED) == null
                    ? null
                    : keys.environment().feed();
            cut.freezeReply = new FrozenGroup(
                            cut.mark,
                            keys.wallMillis(),
                            Math.max(
                                    Pages.decodeCounter(rows.find(HiddenKeys.LAST_TOKEN)),
                                    keys.environment().tokenFloor()),
                            transactionIdsIn(cut, Participation.State.PREPARED),
                            transactionIdsIn(cut, Participation.State.COMMITTED),
                            feed == null ? "" : feed.stream(),
                            feed == null
                                    ? ""
                                    : new FeedStream(new Workspace(rows::find, Long.MIN_VALUE)).lastPosition())
                    .asReply();
        }
        return cut.freezeReply;
    }

    private static List<TransactionId> transactionIdsIn(Cut cut, Participation.State state) {
        return cut.openTransactions.stream()
                .filter(participation -> participation.state() == state)
                .map(Participation::id)
                .toList();
    }

    private static Reply commit(Cut cut, BytesReader ids) {
        FrozenRows rows = requireFrozenRows(cut);
        Set<TransactionId> committed = new LinkedHashSet<>();
        while (!ids.isAtEnd()) {
            committed.add(TransactionId.readFrom(ids));
        }
        cut.openTransactions.stream()
                .filter(participation -> committed.contains(participation.id()))
                .forEach(participation -> participation.changes().rows().forEach(rows::change));
        return Replies.OK;
    }

    /// Reads one page of the frozen rows, as described at [CutStep#PAGE].
    private static Reply page(Cut cut, @Nullable Key after, int databases) {
        FrozenRows rows = requireFrozenRows(cut);
        BytesWriter out = new BytesWriter(PAGE_BYTES / 4);
        // No key has expired at the earliest possible time, so this workspace hides nothing.
        Workspace keys = new Workspace(rows::find, Long.MIN_VALUE);
        Key lastKey = null;
        long bytes = 0;
        int usedRows = 0;
        for (var row : rows.pageAfter(after, cut.pageRows, databases).entrySet()) {
            usedRows++;
            lastKey = row.getKey();
            Item item = row.getValue();
            if (item != null) {
                // The elements of a small collection are sent before its own row.
                for (var page :
                        new Pages(keys, lastKey).all(item, 1, PAGE_BYTES).entrySet()) {
                    bytes += writeRow(page.getKey(), page.getValue(), out);
                }
                bytes += writeRow(lastKey, item, out);
            }
            if (bytes >= PAGE_BYTES) {
                break;
            }
        }
        // Read as many rows next time as fitted now, or twice as many if the page was not full.
        cut.pageRows = Math.clamp(bytes >= PAGE_BYTES ? usedRows : 2L * usedRows, 1, PAGE_ROWS);
        return lastKey == null ? Replies.NULL : Reply.array(Reply.bulk(lastKey.bytes()), Reply.bulk(out.toByteArray()));
    }

    /// Encodes a row and returns its approximate size in bytes. The size of its pages is left out, because the backup
    /// programs of earlier releases cannot read it.
    private static long writeRow(Key key, Item item, BytesWriter out) {
        new Item(item.content(), item.expiresAt(), item.fieldExpiry()).writeTo(out.bytes(key.bytes()));
        return key.length() + item.weight();
    }

    private static Reply rows(FrozenRows rows, BytesReader keys) {
        BytesWriter out = new BytesWriter(PAGE_BYTES / 4);
        long bytes = 0;
        while (!keys.isAtEnd() && bytes < PAGE_BYTES) {
            Key key = Key.ofOwned(keys.bytes());
            Item item = rows.find(key);
            if (item == null && HiddenKeys.isHidden(key)) {
                throw new MalformedBytes("a page of a collection is missing");
            }
            bytes += item == null ? 0 : writeRow(key, item, out);
        }
        return Reply.bulk(out.toByteArray());
    }

    public boolean needsTicks() {
        return !cuts.isEmpty();
    }

    /// Releases the cuts that have expired, whether they are frozen or still delay commits.
    public void expire(Now now) {
        if (cuts.isEmpty()) {
            return;
        }
        for (String id : List.copyOf(cuts.keySet())) {
            if (now.hasReached(Objects.requireNonNull(cuts.get(id)).expiryNanos)) {
                release(cuts.remove(id));
            }
        }
    }

    public void releaseAll() {
        cuts.values().forEach(Cuts::release);
        cuts.clear();
    }

    private static void release(@Nullable Cut cut) {
        if (cut != null && cut.rows != null) {
            cut.rows.release();
        }
    }
}
