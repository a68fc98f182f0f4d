package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Invariant;
import io.murmur.machine.Key;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The durable state of an acceptor, apart from its rows. Every change is a numbered entry in the node's log, and a
/// checkpoint stores the whole state. The ledger also has the digests with which replicas compare their registers.
/// Mutable.
public final class Ledger {

    /// The number of ranges into which the key hashes are divided. Each range has its own digest.
    static final int RANGE_COUNT = 16;

    /// The top four bits of a key's hash select its range.
    private static final int RANGE_SHIFT = 60;
    // The types of log entries.
    private static final int STORED = 0;
    private static final int STATE_CHANGED = 1;

    /// Whether an acceptor remembers everything that it has promised and accepted. The order of the constants is part
    /// of the stored format.
    enum Memory {
        WHOLE,
        /// The replica is new to its group, has lost its files, or is being filled.
        BLANK,
        /// The replica's disk was restored from a backup or rolled back.
        RESTORED
    }

    /// The part of the acceptor's state that applies to all keys.
    ///
    /// @param filledEpoch the epoch in which the replica was last filled, or 0 if it never was
    /// @param ceiling an upper bound for all ballots that the acceptor has promised or accepted
    /// @param reservedEra the highest reserved era. An era is reserved at a majority before any ballot uses it
    record AcceptorState(Memory memory, long filledEpoch, Ballot ceiling, long reservedEra, PurgeHistory purgeHistory) {

        AcceptorState withMemory(Memory newMemory, long epoch) {
            return new AcceptorState(newMemory, epoch, ceiling, reservedEra, purgeHistory);
        }

        /// Returns this state with the ceiling, the reserved era and the purge history raised to at least the given
        /// values.
        AcceptorState atLeast(Ballot ballot, long era, PurgeHistory otherHistory) {
            return new AcceptorState(
                    memory,
                    filledEpoch,
                    ceiling.max(ballot),
                    Math.max(reservedEra, era),
                    purgeHistory.merge(otherHistory));
        }
    }

    private final long[] digests = new long[RANGE_COUNT];
    private final Map<Key, Proposal> replayed = new LinkedHashMap<>();
    private AcceptorState state;
    private long entryCount;
    private long newestMillis;
    private boolean hasGap;

    /// The keys whose registers are not on disk yet, each with the number of its last entry, oldest first.
    private final LinkedHashMap<Key, Long> unsyncedKeys = new LinkedHashMap<>();

    /// The number of the last entry that changed the acceptor state, or 0 if that entry is on disk.
    private long unsyncedStateEntry;

    /// Creates the ledger of an empty replica.
    ///
    /// @param isVoter whether the replica may vote at once, because the group is as new as the replica
    public Ledger(boolean isVoter) {
        this.state = new AcceptorState(isVoter ? Memory.WHOLE : Memory.BLANK, 0, Ballot.NONE, 0, PurgeHistory.NONE);
    }

    /// Reads a ledger from a checkpoint.
    public Ledger(BytesReader in) {
        this.entryCount = in.varint();
        this.newestMillis = in.varint();
        this.state = readState(in);
        Arrays.setAll(digests, _ -> in.i64());
    }

    /// Returns a writer for a copy of the current state. The writer may run on any thread.
    public Consumer<BytesWriter> checkpoint() {
        long count = entryCount;
        long millis = newestMillis;
        AcceptorState stateCopy = state;
        List<Long> digestsCopy = digests();
        return out -> {
            writeState(stateCopy, out.varint(count).varint(millis));
            digestsCopy.forEach(out::i64);
        };
    }

    AcceptorState state() {
        return state;
    }

    /// Returns the number of entries that have been written since the replica was created.
    public long entryCount() {
        return entryCount;
    }

    /// Returns whether the register of a key and the acceptor state are known to be on disk.
    boolean isSynced(Key key) {
        return unsyncedStateEntry == 0 && !unsyncedKeys.containsKey(key);
    }

    /// Records that the first `entries` entries are on disk.
    void synced(long entries) {
        if (unsyncedStateEntry <= entries) {
            unsyncedStateEntry = 0;
        }
        Iterator<Long> oldestFirst = unsyncedKeys.values().iterator();
        while (oldestFirst.hasNext() && oldestFirst.next() <= entries) {
            oldestFirst.remove();
        }
    }

    /// Returns the wall time at which a register was last stored, or 0 if none was.
    public long newestMillis() {
        return newestMillis;
    }

    /// Returns whether entries are missing between the checkpoint and the log.
    public boolean hasGap() {
        return hasGap;
    }

    /// Returns whether the disk was restored from a backup or rolled back, and the replica has not been filled since.
    public boolean isRestored() {
        return state.memory() == Memory.RESTORED;
    }

    /// Returns the digest of each range. It is the XOR of the hashes of key and ballot of all registers in the range.
    List<Long> digests() {
        return Arrays.stream(digests).boxed().toList();
    }

    static int rangeOf(Key key) {
        return (int) (key.hash() >>> RANGE_SHIFT);
    }

    /// Returns the position just before the first key of a range.
    static Key startOf(int range) {
        return Key.beforeHash((long) range << RANGE_SHIFT);
    }

    /// Records that a register is replaced, and returns a writer for the log entry. The entry contains the change of
    /// the digest, so that a replay does not have to read rows.
    ///
    /// @param previousBallot the previous ballot of the register
    /// @param proposal the new proposal, or [Proposal#NONE] if the register is removed
    Consumer<BytesWriter> store(Key key, Ballot previousBallot, Proposal proposal, long wallMillis) {
        long entryNumber = ++entryCount;
        unsyncedKeys.putLast(key, entryNumber);
        // XOR removes the old ballot from the digest and adds the new one.
        long digestDelta = previousBallot.digestWith(key) ^ proposal.ballot().digestWith(key);
        digests[rangeOf(key)] ^= digestDelta;
        newestMillis = Math.max(newestMillis, wallMillis);
        return out -> proposal.writeTo(out.varint(entryNumber)
                .u8(STORED)
                .varint(wallMillis)
                .bytes(key.bytes())
                .i64(digestDelta));
    }

    /// Replaces the acceptor state, and returns a writer for the log entry.
    Consumer<BytesWriter> changeState(AcceptorState newState) {
        Invariant.check(!state.ceiling().isAfter(newState.ceiling()), "the ceiling must never decrease");
        Invariant.check(newState.reservedEra() >= state.reservedEra(), "the reserved era must never decrease");
        Invariant.check(
                newState.purgeHistory().token() >= state.purgeHistory().token(),
                "the last fencing token must never decrease");
        long entryNumber = ++entryCount;
        unsyncedStateEntry = entryNumber;
        state = newState;
        return out -> writeState(newState, out.varint(entryNumber).u8(STATE_CHANGED));
    }

    /// Records that the disk may have lost promises or values, and returns a writer for the log entry.
    public Consumer<BytesWriter> suspend() {
        return changeState(state.withMemory(Memory.RESTORED, 0));
    }

    /// Applies an entry of the log, unless the checkpoint already includes it.
    public void replay(BytesReader in) {
        long entryNumber = in.varint();
        if (entryNumber > entryCount) {
            hasGap |= entryNumber > entryCount + 1;
            entryCount = entryNumber;
            // `count` reads the entry type, and checks that it is at most `STATE_CHANGED`.
            if (in.count(STATE_CHANGED) == STORED) {
                newestMillis = Math.max(newestMillis, in.varint());
                Key key = Key.ofOwned(in.bytes());
                digests[rangeOf(key)] ^= in.i64();
                replayed.put(key, Proposal.readFrom(in));
            } else {
                state = readState(in);
            }
        }
    }

    /// Passes the registers that the replay has changed to `receiver`, and drops them from this ledger.
    void takeReplayed(BiConsumer<Key, Proposal> receiver) {
        replayed.forEach(receiver);
        replayed.clear();
    }

    private static void writeState(AcceptorState all, BytesWriter out) {
        out.u8(List.of(Memory.values()).indexOf(all.memory())).varint(all.filledEpoch());
        all.purgeHistory().writeTo(all.ceiling().writeTo(out).varint(all.reservedEra()));
    }

    private static AcceptorState readState(BytesReader in) {
        Memory[] all = Memory.values();
        return new AcceptorState(
                all[in.count(all.length - 1)],
                in.varint(),
                Ballot.readFrom(in),
                in.varint(),
                PurgeHistory.readFrom(in));
    }
}
