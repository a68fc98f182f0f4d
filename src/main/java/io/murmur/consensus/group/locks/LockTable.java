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
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The leader's in-memory index of the open transactions across groups, and of the keys that they have locked. Each
/// `LeaderTerm` has one instance, and local reads keep another for the committed rows. Not thread-safe.
///
/// The locks themselves are stored in hidden rows, one [Participation] for each transaction. This table mirrors the
/// newest state of those rows, committed or not: the leader passes every changed row to [#onRowChanged]. The table
/// decides whether a command has to wait, and it reports transactions that stay open for too long.
public final class LockTable {

    private static final int PAGE_ROWS = 1_000;
    /// The interval at which [#reportOverdue] checks the open transactions.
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
        private final Participation participation;
        /// The value of [LockTable#sequence] after this row was written.
        private final long sequence;

        /// The number of times that [LockTable#reportOverdue] has checked this row.
        private int checkCount;

        private OpenTransaction(int slot, Participation participation, long sequence) {
            this.slot = slot;
            this.participation = participation;
            this.sequence = sequence;
        }
    }

    /// A transaction that adds or removes keys, and that ended in the entry at `index`, which is not applied yet.
    /// Listings read the committed rows, so they must still wait for it.
    private record UnappliedEnd(OpenTransaction transaction, long index) {}

    private final Safeguards safeguards;
    private final TreeMap<Integer, OpenTransaction> bySlot = new TreeMap<>();
    private final BitSet usedSlots = new BitSet();
    private final LookupTable<TransactionId, OpenTransaction> byId = new LookupTable<>();
    private final LookupTable<Key, OpenTransaction> byKey = new LookupTable<>();
    /// The highest refused transaction number of each coordinator process, by [TransactionId#refusalKey].
    private final LookupTable<Key, Long> refusedNumbers = new LookupTable<>();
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
        forEachRow(rows, row -> onRowChanged(row.key(), row.row().item(), 0));
    }

    /// Marks all transactions in the table as inherited from earlier leaders.
    public void beginTerm() {
        inheritedSequence = sequence;
    }

    /// Returns whether the committed rows contain a transaction that a leader has to finish.
    public static boolean hasOpenTransaction(Rows rows) {
        List<KeyedRow> transactionRows = new ArrayList<>();
        forEachRow(rows, transactionRows::add);
        return transactionRows.stream().anyMatch(row -> HiddenKeys.slotOf(row.key()) >= 0);
    }

    private static void forEachRow(Rows rows, Consumer<KeyedRow> action) {
        WantedRows wanted = new WantedRows(null, PAGE_ROWS, HiddenKeys.TRANSACTION_DATABASES);
        for (List<KeyedRow> page = rows.readPage(wanted);
                !page.isEmpty();
                page = rows.readPage(wanted.startingAfter(page.getLast().key()))) {
            page.forEach(action);
        }
    }

    /// Updates the table for a row that the entry at `index` changes. Ignores rows that do not belong to
    /// transactions.
    ///
    /// @param item the new item, or null if the row is deleted
    public void onRowChanged(Key key, @Nullable Item item, long index) {
        if (!key.isInAnyOf(HiddenKeys.TRANSACTION_DATABASES)) {
            return;
        }
        lastIndex = index;
        int slot = HiddenKeys.slotOf(key);
        if (slot < 0) {
            // A row without a slot holds the highest transaction number that the group refuses from one coordinator.
            refusedNumbers.put(key, Pages.decodeCounter(item));
            return;
        }
        OpenTransaction previous = bySlot.remove(slot);
        if (previous != null) {
            remove(previous, index);
        }
        usedSlots.set(slot, item != null);
        if (item != null) {
            OpenTransaction transaction = new OpenTransaction(slot, Participation.fromItem(item), ++sequence);
            bySlot.put(slot, transaction);
            byId.put(transaction.participation.id(), transaction);
            transaction.participation.keys().forEach(lockedKey -> byKey.put(lockedKey, transaction));
        }
    }

    /// Removes a transaction from the lookup tables, except where a newer row has replaced it. One entry can end a
    /// transaction and lock its keys for another one, and the two rows can arrive in either order.
    private void remove(OpenTransaction transaction, long index) {
        needsRecheck = true;
        if (transaction.equals(byId.get(transaction.participation.id()))) {
            byId.remove(transaction.participation.id());
        }
        for (Key lockedKey : transaction.participation.keys()) {
            if (transaction.equals(byKey.get(lockedKey))) {
                byKey.remove(lockedKey);
            }
        }
        if (transaction.participation.changes().changesKeySet()) {
            unappliedEnds.add(new UnappliedEnd(transaction, index));
        }
    }

    /// Records that the committed rows include all entries up to `index`.
    public void onApplied(long index) {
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
        OpenTransaction transaction = byId.get(id);
        return transaction == null ? null : transaction.participation;
    }

    /// Returns the key of the transaction's row, or an unused key if the transaction has no row yet.
    Key rowKeyOf(TransactionId id) {
        OpenTransaction transaction = byId.get(id);
        return HiddenKeys.transaction(transaction == null ? usedSlots.nextClearBit(0) : transaction.slot);
    }

    /// Returns whether the group has logged that it will never prepare this transaction.
    boolean refuses(TransactionId id) {
        Long lastRefusedNumber = refusedNumbers.get(id.refusalKey());
        return lastRefusedNumber != null && id.number() <= lastRefusedNumber;
    }

    public boolean holdsLocks(TransactionId id) {
        Participation participation = find(id);
        return participation != null && !participation.keys().isEmpty();
    }

    /// Returns a transaction that has locked one of these keys, or null if none is locked.
    public @Nullable TransactionId holderOf(Collection<Key> keys) {
        for (Key key : keys) {
            OpenTransaction transaction = byKey.get(key);
            if (transaction != null) {
                return transaction.participation.id();
            }
        }
        return null;
    }

    /// Checks an ordinary command against the locks. The command must wait if it changes a locked key, or if it reads
    /// a key that has a prepared change. It may read a key that is only locked.
    ///
    /// @throws KeyLocked if the command has to wait
    public void check(Collection<Key> readKeys, Collection<Key> changedKeys) {
        TransactionId holder = safeguards.has(Safeguard.WRITE_WAITS_FOR_LOCK) ? holderOf(changedKeys) : null;
        if (holder != null) {
            throw new KeyLocked(holder);
        }
        for (Key key : readKeys) {
            if (hasPreparedChange(key) && safeguards.has(Safeguard.READ_WAITS_FOR_PREPARED)) {
                throw new KeyLocked(
                        Objects.requireNonNull(byKey.get(key)).participation.id());
            }
        }
    }

    /// Returns whether an open transaction will change this key if it commits.
    public boolean hasPreparedChange(Key key) {
        OpenTransaction transaction = byKey.get(key);
        return transaction != null && transaction.participation.changes().rows().containsKey(key);
    }

    /// Checks a command that lists keys. The command must wait for prepared transactions that add or remove keys. It
    /// does not wait for transactions that were prepared after its arrival, because it might then never run.
    ///
    /// @param arrivalSequence the value of [#sequence] when the command arrived
    /// @throws KeyLocked if the command has to wait
    public void checkListing(long arrivalSequence) {
        if (safeguards.has(Safeguard.LIST_WAITS_FOR_PREPARED)) {
            Stream.concat(bySlot.values().stream(), unappliedEnds.stream().map(UnappliedEnd::transaction))
                    .filter(transaction -> transaction.sequence <= arrivalSequence
                            && transaction.participation.changes().changesKeySet())
                    .findFirst()
                    .ifPresent(transaction -> {
                        throw new KeyLocked(transaction.participation.id());
                    });
        }
    }

    /// Checks that the two-phase transactions that had prepared changes at a command's arrival have all ended.
    ///
    /// @param arrivalSequence the value of [#sequence] when the command arrived
    /// @throws KeyLocked if the command has to wait
    public void checkPreparedTwoPhase(long arrivalSequence) {
        for (OpenTransaction transaction : bySlot.values()) {
            if (transaction.sequence <= arrivalSequence
                    && transaction.participation.header().isTwoPhase()
                    && !transaction.participation.changes().rows().isEmpty()) {
                throw new KeyLocked(transaction.participation.id());
            }
        }
    }

    public List<Participation> participations() {
        return bySlot.values().stream()
                .map(transaction -> transaction.participation)
                .toList();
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
    public void reportOverdue(NodeId self, GroupStep step) {
        if (bySlot.isEmpty() || !step.now().hasReached(nextCheckNanos)) {
            return;
        }
        nextCheckNanos = step.now().nanosAfterMillis(CHECK_INTERVAL_MILLIS);
        needsRecheck = true;
        for (OpenTransaction transaction : bySlot.values()) {
            int checkCount = transaction.checkCount++;
            NodeId coordinator = transaction.participation.id().coordinator();
            boolean isReachable = step.isReachable(coordinator);
            // Report an inherited commit early, because it may be old. If each leader waited the full time, a series
            // of short terms would keep it forever.
            boolean isNewDecision = transaction.participation.state() == Participation.State.COMMITTED
                    && transaction.sequence > inheritedSequence;
            int firstReport = isNewDecision ? FORGET_CHECKS : REPORT_CHECKS;
            GroupMessage.InDoubt inDoubt = new GroupMessage.InDoubt(transaction.participation.header(), false);
            if (isReachable && checkCount >= firstReport && checkCount % REPORT_CHECKS == 0) {
                step.send(coordinator, inDoubt);
            }
            // Report to this node on every second check, so that it can recover the transaction without the
            // coordinator.
            if ((!isReachable || checkCount > OVERDUE_CHECKS) && checkCount % 2 == 1 && !coordinator.equals(self)) {
                step.send(self, inDoubt);
            }
        }
    }
}
