package io.murmur.consensus.paxos;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Key;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The durable state of an acceptor beside its rows. Mutable.
public final class Ledger {

    /// The hashes of keys are divided into so many ranges, each with a digest.
    static final int RANGES = 16;

    private static final int RANGE_SHIFT = 60;
    private static final int STORED = 0;
    private static final int PLEDGED = 1;

    /// Whether an acceptor remembers all that it has promised and accepted. The order is part of the stored format.
    enum Memory {
        WHOLE,
        /// It is new to its group, its files were lost, or it is being filled.
        BLANK,
        /// Its disk was put back to an earlier state.
        RESTORED
    }

    /// @param filledEpoch the epoch in which it was last filled; 0 if it never was
    /// @param ceiling no ballot that was promised or accepted is after it
    /// @param reservedEra an era is reserved at a majority before any ballot has it
    record Pledges(Memory memory, long filledEpoch, Ballot ceiling, long reservedEra, Forgotten forgotten) {

        Pledges with(Memory other, long epoch) {
            return new Pledges(other, epoch, ceiling, reservedEra, forgotten);
        }

        /// The same with the greater of each.
        Pledges atLeast(Ballot ballot, long era, Forgotten more) {
            return new Pledges(
                    memory, filledEpoch, ceiling.max(ballot), Math.max(reservedEra, era), forgotten.with(more));
        }
    }

    private final long[] digests = new long[RANGES];
    private final Map<Key, Proposal> replayed = new LinkedHashMap<>();
    private Pledges pledges;
    private long entries;
    private long newestMillis;
    private boolean hasGap;

    /// @param isVoter whether the group is as new as the replica
    public Ledger(boolean isVoter) {
        this.pledges = new Pledges(isVoter ? Memory.WHOLE : Memory.BLANK, 0, Ballot.NONE, 0, Forgotten.NONE);
    }

    /// Reads a checkpoint.
    public Ledger(BytesReader in) {
        this.entries = in.varint();
        this.newestMillis = in.varint();
        this.pledges = readPledges(in);
        Arrays.setAll(digests, _ -> in.i64());
    }

    /// Returns what writes the current state, on any thread.
    public Consumer<BytesWriter> checkpoint() {
        long count = entries;
        long millis = newestMillis;
        Pledges now = pledges;
        List<Long> sums = digests();
        return out -> {
            write(now, out.varint(count).varint(millis));
            sums.forEach(out::i64);
        };
    }

    Pledges pledges() {
        return pledges;
    }

    /// How many entries were written since the replica was created.
    public long entries() {
        return entries;
    }

    /// When the last register was stored; 0 if none was.
    public long newestMillis() {
        return newestMillis;
    }

    /// Whether entries are missing between the checkpoint and the log.
    public boolean hasGap() {
        return hasGap;
    }

    /// Whether the disk comes from a backup, and the replica has not been filled since.
    public boolean isRestored() {
        return pledges.memory() == Memory.RESTORED;
    }

    /// For each range, the XOR of a hash of each register's key and ballot.
    List<Long> digests() {
        return Arrays.stream(digests).boxed().toList();
    }

    static int rangeOf(Key key) {
        return (int) (key.hash() >>> RANGE_SHIFT);
    }

    /// The place before the keys of a range.
    static Key startOf(int range) {
        return Key.beforeHash((long) range << RANGE_SHIFT);
    }

    /// Notes that a register is replaced, and returns what writes that entry. The entry has the change of the digest,
    /// so that a replay reads no rows.
    ///
    /// @param before the ballot that the register has had
    /// @param proposal [Proposal#NONE] if the register is removed
    Consumer<BytesWriter> store(Key key, Ballot before, Proposal proposal, long wallMillis) {
        long number = ++entries;
        long change = before.digestWith(key) ^ proposal.ballot().digestWith(key);
        digests[rangeOf(key)] ^= change;
        newestMillis = Math.max(newestMillis, wallMillis);
        return out -> proposal.writeTo(out.varint(number)
                .u8(STORED)
                .varint(wallMillis)
                .bytes(key.bytes())
                .i64(change));
    }

    /// Replaces the pledges, and returns what writes that entry.
    Consumer<BytesWriter> pledge(Pledges next) {
        long number = ++entries;
        pledges = next;
        return out -> write(next, out.varint(number).u8(PLEDGED));
    }

    /// Notes that the disk may have forgotten something, and returns what writes that entry.
    public Consumer<BytesWriter> suspend() {
        return pledge(pledges.with(Memory.RESTORED, 0));
    }

    /// Reads an entry of the log. The checkpoint may include it already.
    public void replay(BytesReader in) {
        long number = in.varint();
        if (number > entries) {
            hasGap |= number > entries + 1;
            entries = number;
            if (in.count(PLEDGED) == STORED) {
                newestMillis = Math.max(newestMillis, in.varint());
                Key key = Key.ofOwned(in.bytes());
                digests[rangeOf(key)] ^= in.i64();
                replayed.put(key, Proposal.readFrom(in));
            } else {
                pledges = readPledges(in);
            }
        }
    }

    /// Hands over the registers that the replay has changed.
    void takeReplayed(BiConsumer<Key, Proposal> taker) {
        replayed.forEach(taker);
        replayed.clear();
    }

    private static void write(Pledges all, BytesWriter out) {
        out.u8(List.of(Memory.values()).indexOf(all.memory())).varint(all.filledEpoch());
        all.forgotten().writeTo(all.ceiling().writeTo(out).varint(all.reservedEra()));
    }

    private static Pledges readPledges(BytesReader in) {
        Memory[] all = Memory.values();
        return new Pledges(
                all[in.count(all.length - 1)], in.varint(), Ballot.readFrom(in), in.varint(), Forgotten.readFrom(in));
    }
}
