package io.murmur.consensus.group;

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

/// An index of the [Participation] rows of a group in their newest state, committed or not. Belongs to a leader for one
/// term. Mutable.
final class LockTable {

    private static final int PAGE_ROWS = 1_000;
    private static final int LOOK_MILLIS = 100;
    /// Transactions are reported after so many looks, and then again and again.
    private static final int REPORT_LOOKS = 5;
    /// Coordinators collect the decisions that may be forgotten for a second.
    private static final int FORGET_LOOKS = 30;
    /// A coordinator that is reachable may still be stuck.
    private static final int OVERDUE_LOOKS = 60;

    private static final class Open {
        private final int slot;
        private final Participation part;
        /// See [LockTable#sequence].
        private final long sequence;

        private int looks;

        private Open(int slot, Participation part, long sequence) {
            this.slot = slot;
            this.part = part;
            this.sequence = sequence;
        }
    }

    /// A transaction that has changed the set of keys in an entry which is not applied yet.
    private record Unlisted(Open open, long index) {}

    private final Safeguards safeguards;
    private final TreeMap<Integer, Open> bySlot = new TreeMap<>();
    private final BitSet slots = new BitSet();
    private final LookupTable<TransactionId, Open> byId = new LookupTable<>();
    private final LookupTable<Key, Open> byKey = new LookupTable<>();
    private final LookupTable<Key, Long> refused = new LookupTable<>();
    private final ArrayDeque<Unlisted> unlisted = new ArrayDeque<>();
    private long sequence;

    /// The steps up to this [#sequence] were taken by earlier leaders.
    private long inherited;

    private long lastIndex;
    private long lookNanos;
    private boolean hasNews;

    LockTable(Safeguards safeguards, Now now) {
        this.safeguards = safeguards;
        this.lookNanos = now.nanos();
    }

    /// Reads the committed rows.
    void load(Rows rows) {
        forEachRow(rows, row -> note(row.key(), row.row().item(), 0));
    }

    /// All that was noted so far comes from earlier leaders.
    void beginTerm() {
        inherited = sequence;
    }

    /// Whether committed rows have a transaction that a leader has to finish.
    static boolean hasOpen(Rows rows) {
        List<KeyedRow> all = new ArrayList<>();
        forEachRow(rows, all::add);
        return all.stream().anyMatch(row -> HiddenKeys.slotOf(row.key()) >= 0);
    }

    private static void forEachRow(Rows rows, Consumer<KeyedRow> action) {
        WantedRows wanted = new WantedRows(null, PAGE_ROWS, HiddenKeys.OF_TRANSACTIONS);
        for (List<KeyedRow> page = rows.after(wanted);
                !page.isEmpty();
                page = rows.after(wanted.behind(page.getLast().key()))) {
            page.forEach(action);
        }
    }

    /// The entry `index` changes a row, which need not be one of a transaction.
    void note(Key key, @Nullable Item item, long index) {
        if (!key.isIn(HiddenKeys.OF_TRANSACTIONS)) {
            return;
        }
        lastIndex = index;
        int slot = HiddenKeys.slotOf(key);
        if (slot < 0) {
            refused.put(key, Pages.numberIn(item));
            return;
        }
        Open before = bySlot.remove(slot);
        if (before != null) {
            remove(before, index);
        }
        slots.set(slot, item != null);
        if (item != null) {
            Open open = new Open(slot, Participation.of(item), ++sequence);
            bySlot.put(slot, open);
            byId.put(open.part.id(), open);
            open.part.keys().forEach(locked -> byKey.put(locked, open));
        }
    }

    /// One entry may end a transaction and give its keys to another one, in any order of their rows.
    private void remove(Open open, long index) {
        hasNews = true;
        if (open.equals(byId.get(open.part.id()))) {
            byId.remove(open.part.id());
        }
        for (Key locked : open.part.keys()) {
            if (open.equals(byKey.get(locked))) {
                byKey.remove(locked);
            }
        }
        if (open.part.changes().changesKeySet()) {
            unlisted.add(new Unlisted(open, index));
        }
    }

    /// The committed rows include the entries up to this one.
    void applied(long index) {
        while (!unlisted.isEmpty() && unlisted.getFirst().index() <= index) {
            unlisted.removeFirst();
            hasNews = true;
        }
    }

    /// Whether no command has to wait.
    boolean isIdle() {
        return byKey.size() == 0 && unlisted.isEmpty();
    }

    /// Grows with each step of a transaction. It tells which transactions were prepared before a command arrived.
    long sequence() {
        return sequence;
    }

    /// The last entry that has changed this table.
    long lastIndex() {
        return lastIndex;
    }

    @Nullable
    Participation find(TransactionId id) {
        Open open = byId.get(id);
        return open == null ? null : open.part;
    }

    /// The row that a transaction has, or else a free one.
    Key rowOf(TransactionId id) {
        Open open = byId.get(id);
        return HiddenKeys.transaction(open == null ? slots.nextClearBit(0) : open.slot);
    }

    boolean refuses(TransactionId id) {
        Long last = refused.get(id.refusalKey());
        return last != null && id.number() <= last;
    }

    boolean holdsLocks(TransactionId id) {
        Participation part = find(id);
        return part != null && !part.keys().isEmpty();
    }

    /// The transaction that has locked one of these keys; null if there is none.
    @Nullable
    TransactionId holderOf(Collection<Key> keys) {
        for (Key key : keys) {
            Open open = byKey.get(key);
            if (open != null) {
                return open.part.id();
            }
        }
        return null;
    }

    /// Checks a command that is no part of a transaction across groups. It may read a key that is only locked.
    ///
    /// @throws KeyLocked if it has to wait
    void check(Collection<Key> read, Collection<Key> changed) {
        TransactionId holder = safeguards.has(Safeguard.WRITE_WAITS_FOR_LOCK) ? holderOf(changed) : null;
        if (holder != null) {
            throw new KeyLocked(holder);
        }
        for (Key key : read) {
            Open open = byKey.get(key);
            if (open != null
                    && open.part.changes().rows().containsKey(key)
                    && safeguards.has(Safeguard.READ_WAITS_FOR_PREPARED)) {
                throw new KeyLocked(open.part.id());
            }
        }
    }

    /// Checks a command that lists keys. It does not wait for transactions that came after it, or it might never
    /// run.
    ///
    /// @param arrived the [#sequence] when it arrived
    /// @throws KeyLocked if it has to wait
    void checkListing(long arrived) {
        if (safeguards.has(Safeguard.LIST_WAITS_FOR_PREPARED)) {
            Stream.concat(bySlot.values().stream(), unlisted.stream().map(Unlisted::open))
                    .filter(open ->
                            open.sequence <= arrived && open.part.changes().changesKeySet())
                    .findFirst()
                    .ifPresent(open -> {
                        throw new KeyLocked(open.part.id());
                    });
        }
    }

    /// Checks that no two-phase transaction is still prepared that was prepared when a command arrived.
    ///
    /// @param arrived the [#sequence] when it arrived
    /// @throws KeyLocked if it has to wait
    void checkPreparedTwoPhase(long arrived) {
        for (Open open : bySlot.values()) {
            if (open.sequence <= arrived
                    && open.part.header().isTwoPhase()
                    && !open.part.changes().rows().isEmpty()) {
                throw new KeyLocked(open.part.id());
            }
        }
    }

    List<Participation> participations() {
        return bySlot.values().stream().map(open -> open.part).toList();
    }

    /// Whether waiting commands should look again. It is true once after each change.
    boolean takeNews() {
        boolean had = hasNews;
        hasNews = false;
        return had;
    }

    boolean needsTicks() {
        return !bySlot.isEmpty() || hasNews;
    }

    /// Reports transactions that have not ended in time, to their coordinators or else to this node.
    void report(NodeId self, GroupStep step) {
        if (bySlot.isEmpty() || !step.now().hasReached(lookNanos)) {
            return;
        }
        lookNanos = step.now().nanosAfterMillis(LOOK_MILLIS);
        hasNews = true;
        for (Open open : bySlot.values()) {
            int looks = open.looks++;
            NodeId coordinator = open.part.id().coordinator();
            boolean isReachable = step.isReachable(coordinator);
            // An inherited decision may be old. If each leader waited anew, short terms would keep it for ever.
            boolean isNewDecision = open.part.state() == Participation.State.COMMITTED && open.sequence > inherited;
            int first = isNewDecision ? FORGET_LOOKS : REPORT_LOOKS;
            GroupMessage.InDoubt doubt = new GroupMessage.InDoubt(open.part.header(), false);
            if (isReachable && looks >= first && looks % REPORT_LOOKS == 0) {
                step.send(coordinator, doubt);
            }
            if ((!isReachable || looks > OVERDUE_LOOKS) && looks % 2 == 1 && !coordinator.equals(self)) {
                step.send(self, doubt);
            }
        }
    }
}
