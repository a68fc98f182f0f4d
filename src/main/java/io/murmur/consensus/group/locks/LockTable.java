package io.murmur.consensus.group.locks;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Rows;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Pages;
import io.murmur.machine.Key;
import io.murmur.machine.LookupTable;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The leader's in-memory index of the open transactions across groups, and of the keys that they have locked. Each
/// `LeaderTerm` has one instance. Not thread-safe.
///
/// The locks themselves are stored in hidden rows, one [Participation] for each transaction. This table mirrors the
/// newest state of those rows, committed or not: the leader passes every changed row to [#note]. The table decides
/// whether a command has to wait, and it reports transactions that stay open for too long.
public final class LockTable {

    private static final int PAGE_ROWS = 1_000;
    /// The interval at which [#report] checks the open transactions.
    private static final int CHECK_INTERVAL_MILLIS = 100;
    /// The number of checks after which an open transaction is reported to its coordinator, and between further
    /// reports.
    private static final int REPORT_CHECKS = 5;
    /// The number of checks after which a remembered commit is reported. It is higher because coordinators collect
    /// such commits for a second before they tell the group to forget them.
    private static final int FORGET_CHECKS = 30;
    /// The number of checks after which a transaction is also reported to this node. Its coordinator may be stuck
    /// although it is reachable.
    private static final int OVERDUE_CHECKS = 60;

    /// A transaction that has a row in this group.
    private static final class OpenTransaction {
        /// The number of the transaction's hidden row. It is unrelated to the hash slots of keys.
        private final int slot;
        private final Participation part;
        /// The value of [LockTable#sequence] after this row was written.
        private final long sequence;

        /// The number of times that [LockTable#report] has checked this row.
        private int checks;

        private OpenTransaction(int slot, Participation part, long sequence) {
            this.slot = slot;
            this.part = part;
            this.sequence = sequence;
        }
    }

    /// A transaction that adds or removes keys, and that ended in the entry at `index`, which is not applied yet.
    /// Listings read the committed rows, so they must still wait for it.
    private record UnappliedEnd(OpenTransaction open, long index) {}

    private final Safeguards safeguards;
    private final TreeMap<Integer, OpenTransaction> bySlot = new TreeMap<>();
    private final BitSet slots = new BitSet();
    private final LookupTable<TransactionId, OpenTransaction> byId = new LookupTable<>();
    private final LookupTable<Key, OpenTransaction> byKey = new LookupTable<>();
    /// The highest refused transaction number of each coordinator process, by [TransactionId#refusalKey].
    private final LookupTable<Key, Long> refused = new LookupTable<>();
    private final ArrayDeque<UnappliedEnd> unappliedEnds = new ArrayDeque<>();
    private long sequence;

    /// The value of [#sequence] at the start of this term. Earlier leaders executed the steps up to it.
    private long inheritedSequence;

    private long lastIndex;
    private long nextCheckNanos;
    /// Whether the commands that wait for a lock should be checked again.
    private boolean needsRecheck;

    public LockTable(Safeguards safeguards, Now now) {
        this.safeguards = safeguards;
        this.nextCheckNanos = now.nanos();
    }

    /// Adds the transactions in the committed rows.
    public void load(Rows rows) {
        forEachRow(rows, row -> note(row.key(), row.row().item(), 0));
    }

    /// Marks all transactions in the table as inherited from earlier leaders.
    public void beginTerm() {
        inheritedSequence = sequence;
    }

    /// Returns whether the committed rows contain a transaction that a leader has to finish.
    public static boolean hasOpen(Rows rows) {
        List<KeyedRow> all = new ArrayList<>();
        forEachRow(rows, all::add);
        return all.stream().anyMatch(row -> HiddenKeys.slotOf(row.key()) >= 0);
    }

    private static void forEachRow(Rows rows, Consumer<KeyedRow> action) {
        WantedRows wanted = new WantedRows(null, PAGE_ROWS, HiddenKeys.OF_TRANSACTIONS);
        for (List<KeyedRow> page = rows.after(wanted);
                !page.isEmpty();
                page = rows.after(wanted.startingAfter(page.getLast().key()))) {
            page.forEach(action);
        }
    }

    /// Updates the table for a row that the entry at `index` changes. Ignores rows that do not belong to
    /// transactions.
    ///
    /// @param item the new item, or null if the row is deleted
    public void note(Key key, @Nullable Item item, long index) {
        if (!key.isIn(HiddenKeys.OF_TRANSACTIONS)) {
            return;
        }
        lastIndex = index;
        int slot = HiddenKeys.slotOf(key);
        if (slot < 0) {
            // A row without a slot holds the highest transaction number that the group refuses from one coordinator.
            refused.put(key, Pages.numberIn(item));
            return;
        }
        OpenTransaction before = bySlot.remove(slot);
        if (before != null) {
            remove(before, index);
        }
        slots.set(slot, item != null);
        if (item != null) {
            OpenTransaction open = new OpenTransaction(slot, Participation.of(item), ++sequence);
            bySlot.put(slot, open);
            byId.put(open.part.id(), open);
            open.part.keys().forEach(locked -> byKey.put(locked, open));
        }
    }

    /// Removes a transaction from the lookup tables, except where a newer row has replaced it. One entry can end a
    /// transaction and lock its keys for another one, and the two rows can arrive in either order.
    private void remove(OpenTransaction open, long index) {
        needsRecheck = true;
        if (open.equals(byId.get(open.part.id()))) {
            byId.remove(open.part.id());
        }
        for (Key locked : open.part.keys()) {
            if (open.equals(byKey.get(locked))) {
                byKey.remove(locked);
            }
        }
        if (open.part.changes().changesKeySet()) {
            unappliedEnds.add(new UnappliedEnd(open, index));
        }
    }

    /// Records that the committed rows include all entries up to `index`.
    public void applied(long index) {
        while (!unappliedEnds.isEmpty() && unappliedEnds.getFirst().index() <= index) {
            unappliedEnds.removeFirst();
            needsRecheck = true;
        }
    }

    /// Returns true if no transaction can make a command wait.
    public boolean isIdle() {
        return byKey.size() == 0 && unappliedEnds.isEmpty();
    }

    /// Returns a counter that grows whenever a transaction's row is written. Its value at a command's arrival shows
    /// which transactions were prepared before that command.
    public long sequence() {
        return sequence;
    }

    /// Returns the index of the last entry that changed this table.
    public long lastIndex() {
        return lastIndex;
    }

    @Nullable
    Participation find(TransactionId id) {
        OpenTransaction open = byId.get(id);
        return open == null ? null : open.part;
    }

    /// Returns the key of the transaction's row, or an unused key if the transaction has no row yet.
    Key rowOf(TransactionId id) {
        OpenTransaction open = byId.get(id);
        return HiddenKeys.transaction(open == null ? slots.nextClearBit(0) : open.slot);
    }

    /// Returns whether the group has logged that it will never prepare this transaction.
    boolean refuses(TransactionId id) {
        Long last = refused.get(id.refusalKey());
        return last != null && id.number() <= last;
    }

    public boolean holdsLocks(TransactionId id) {
        Participation part = find(id);
        return part != null && !part.keys().isEmpty();
    }

    /// Returns a transaction that has locked one of these keys, or null if none is locked.
    public @Nullable TransactionId holderOf(Collection<Key> keys) {
        for (Key key : keys) {
            OpenTransaction open = byKey.get(key);
            if (open != null) {
                return open.part.id();
            }
        }
        return null;
    }

    /// Checks an ordinary command against the locks. The command must wait if it changes a locked key, or if it reads
    /// a key that has a prepared change. It may read a key that is only locked.
    ///
    /// @throws KeyLocked if the command has to wait
    public void check(Collection<Key> read, Collection<Key> changed) {
        TransactionId holder = safeguards.has(Safeguard.WRITE_WAITS_FOR_LOCK) ? holderOf(changed) : null;
        if (holder != null) {
            throw new KeyLocked(holder);
        }
        for (Key key : read) {
            OpenTransaction open = byKey.get(key);
            if (open != null
                    && open.part.changes().rows().containsKey(key)
                    && safeguards.has(Safeguard.READ_WAITS_FOR_PREPARED)) {
                throw new KeyLocked(open.part.id());
            }
        }
    }

    /// Checks a command that lists keys. The command must wait for prepared transactions that add or remove keys. It
    /// does not wait for transactions that were prepared after its arrival, because it might then never run.
    ///
    /// @param arrivalSequence the value of [#sequence] when the command arrived
    /// @throws KeyLocked if the command has to wait
    public void checkListing(long arrivalSequence) {
        if (safeguards.has(Safeguard.LIST_WAITS_FOR_PREPARED)) {
            Stream.concat(bySlot.values().stream(), unappliedEnds.stream().map(UnappliedEnd::open))
                    .filter(open -> open.sequence <= arrivalSequence
                            && open.part.changes().changesKeySet())
                    .findFirst()
                    .ifPresent(open -> {
                        throw new KeyLocked(open.part.id());
                    });
        }
    }

    /// Checks that the two-phase transactions that had prepared changes at a command's arrival have all ended.
    ///
    /// @param arrivalSequence the value of [#sequence] when the command arrived
    /// @throws KeyLocked if the command has to wait
    public void checkPreparedTwoPhase(long arrivalSequence) {
        for (OpenTransaction open : bySlot.values()) {
            if (open.sequence <= arrivalSequence
                    && open.part.header().isTwoPhase()
                    && !open.part.changes().rows().isEmpty()) {
                throw new KeyLocked(open.part.id());
            }
        }
    }

    public List<Participation> participations() {
        return bySlot.values().stream().map(open -> open.part).toList();
    }

    /// Returns whether the commands that wait for a lock should be checked again, and clears that flag.
    public boolean takeNeedsRecheck() {
        boolean wasNeeded = needsRecheck;
        needsRecheck = false;
        return wasNeeded;
    }

    public boolean needsTicks() {
        return !bySlot.isEmpty() || needsRecheck;
    }

    /// Reports the transactions that have not ended in time, so that they are recovered. A report goes to the
    /// transaction's coordinator, and to this node if the coordinator is unreachable or stuck.
    public void report(NodeId self, GroupStep step) {
        if (bySlot.isEmpty() || !step.now().hasReached(nextCheckNanos)) {
            return;
        }
        nextCheckNanos = step.now().nanosAfterMillis(CHECK_INTERVAL_MILLIS);
        needsRecheck = true;
        for (OpenTransaction open : bySlot.values()) {
            int checks = open.checks++;
            NodeId coordinator = open.part.id().coordinator();
            boolean isReachable = step.isReachable(coordinator);
            // Report an inherited commit early, because it may be old. If each leader waited the full time, a series
            // of short terms would keep it forever.
            boolean isNewDecision =
                    open.part.state() == Participation.State.COMMITTED && open.sequence > inheritedSequence;
            int firstReport = isNewDecision ? FORGET_CHECKS : REPORT_CHECKS;
            GroupMessage.InDoubt inDoubt = new GroupMessage.InDoubt(open.part.header(), false);
            if (isReachable && checks >= firstReport && checks % REPORT_CHECKS == 0) {
                step.send(coordinator, inDoubt);
            }
            // Report to this node on every second check, so that it can recover the transaction without the
            // coordinator.
            if ((!isReachable || checks > OVERDUE_CHECKS) && checks % 2 == 1 && !coordinator.equals(self)) {
                step.send(self, inDoubt);
            }
        }
    }
}
