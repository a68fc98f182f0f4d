package io.murmur.capacity;

import io.murmur.capacity.Victims.Candidate;
import io.murmur.machine.Key;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The [NamespaceCapacity] of a node: an [Account] and a [Policy] for each database, and the uses of the keys.
/// Thread-safe.
final class NamespaceAccounts implements NamespaceCapacity {

    private static final long NOT_HELD = Long.MIN_VALUE;

    private final ToIntFunction<Key> partitionOf;
    private final LongSupplier clockMillis;
    private final BooleanSupplier comparesAges;
    private final Account[] accounts = new Account[Key.DATABASES];
    /// For each partition, the time from which this node's replica has reported, or [#NOT_HELD].
    private final SharedLongs heldSinceMillis;
    private final NamespaceUses uses;

    /// The policies by database. The array is replaced, and never changed.
    private volatile Policy[] policies = new Policy[Key.DATABASES];

    private volatile int limitedDatabases;

    NamespaceAccounts(
            int partitionCount,
            ToIntFunction<Key> partitionOf,
            LongSupplier clockMillis,
            BooleanSupplier comparesAges) {
        this.partitionOf = partitionOf;
        this.clockMillis = clockMillis;
        this.comparesAges = comparesAges;
        this.heldSinceMillis = new SharedLongs(partitionCount);
        this.uses = new NamespaceUses(clockMillis);
        Arrays.setAll(accounts, _ -> new Account(partitionCount));
        Arrays.fill(policies, Policy.NONE);
        IntStream.range(0, partitionCount).forEach(partition -> heldSinceMillis.set(partition, NOT_HELD));
    }

    /// Applies the policy of each database, in the order of their numbers.
    void setPolicies(List<Policy> next) {
        int limited = 0;
        int evicting = 0;
        for (int database = 0; database < Key.DATABASES; database++) {
            limited |= next.get(database).isLimited() ? 1 << database : 0;
            evicting |= next.get(database).mayEvict() ? 1 << database : 0;
        }
        uses.track(evicting);
        policies = next.toArray(Policy[]::new);
        limitedDatabases = limited;
    }

    Account account(int database) {
        return accounts[database];
    }

    Policy policy(int database) {
        return policies[database];
    }

    NamespaceUses uses() {
        return uses;
    }

    int partitionCount() {
        return heldSinceMillis.length();
    }

    /// Returns whether this node's replica of a partition has reported.
    boolean holds(int partition) {
        return heldSinceMillis.get(partition) != NOT_HELD;
    }

    @Override
    public int limitedDatabases() {
        return limitedDatabases;
    }

    @Override
    public long bytesMax(int database) {
        return policies[database].bytesMax();
    }

    @Override
    public void report(int partition, int database, Usage usage) {
        if (!holds(partition)) {
            heldSinceMillis.set(partition, clockMillis.getAsLong());
            // Until now, the reports of other nodes have stood for the partition. If both counted until the next
            // estimate, each start and each move would evict keys or refuse writes.
            for (Account account : accounts) {
                account.removeRemote(partition);
            }
        }
        // A replica's estimate can fall below zero.
        accounts[database].report(partition, Math.max(0, usage.keys()), Math.max(0, usage.bytes()));
    }

    @Override
    public void withdraw(int partition) {
        heldSinceMillis.set(partition, NOT_HELD);
        for (Account account : accounts) {
            account.report(partition, 0, 0);
        }
    }

    @Override
    public Room room(int database) {
        return limitedDatabases == 0 ? Room.FREE : policies[database].room();
    }

    @Override
    public String describeRefusal(int database) {
        Quota quota = policies[database].tightest();
        return quota == null ? UNLIMITED.describeRefusal(database) : quota.refusal();
    }

    @Override
    public Evictable evictable(int database) {
        return policies[database].evictable();
    }

    @Override
    public double excessShare(int database) {
        return policies[database].excessShare();
    }

    @Override
    public boolean admits(int database, long keyBytes, boolean expires) {
        return policies[database].admits(keyBytes, expires);
    }

    @Override
    public Cutoff cutoff(int database) {
        return comparesAges.getAsBoolean() ? policies[database].cutoff() : Cutoff.NONE;
    }

    @Override
    public boolean mayHaveVictims(int partition, int database) {
        Cutoff cutoff = cutoff(database);
        AgeSample sample = accounts[database].sample(partition);
        return !cutoff.equals(Cutoff.PENDING) && (sample == null || sample.mayHaveVictims(cutoff));
    }

    @Override
    public boolean needsSample(int partition, int database) {
        AgeSample sample = accounts[database].sample(partition);
        return accounts[database].ownUsage(partition).bytes() > 0
                && comparesAges.getAsBoolean()
                && (sample == null || sample.needsRenewal(clockMillis.getAsLong()))
                && excessShare(database) > 0;
    }

    @Override
    public <T> void recordSample(int partition, int database, List<Candidate<T>> page, List<Candidate<T>> victims) {
        if (comparesAges.getAsBoolean()) {
            Account account = accounts[database];
            Usage usage = account.ownUsage(partition);
            account.setSample(
                    partition, new AgeSample(account.sample(partition), page, victims, usage, clockMillis.getAsLong()));
        }
    }

    @Override
    public void recordEvictions(int database, int keys) {
        accounts[database].addEvictions(keys);
    }

    @Override
    public void recordNothingToEvict(int database) {
        // Raft leaders also report their empty databases, which says nothing about the keys above a limit.
        if (accounts[database].bytes() > 0 && excessShare(database) > 0) {
            accounts[database].addEmptySearch();
        }
    }

    @Override
    public void recordRefusal(int database) {
        accounts[database].addRefusal();
    }

    @Override
    public void recordLookups(int database, int hits, int misses) {
        accounts[database].addLookups(hits, misses);
    }

    @Override
    public void touch(Key key) {
        uses.record(key, true);
    }

    @Override
    public void recordRead(Key key) {
        if (uses.isTracked(key)) {
            int partition = partitionOf.applyAsInt(key);
            if (holds(partition)) {
                uses.record(key, false);
            }
            uses.queueRead(key, partition);
        }
    }

    @Override
    public long idleMillis(Key key) {
        return uses.idleMillis(key);
    }

    @Override
    public @Nullable IdleTime idleTime(Key key) {
        int partition = partitionOf.applyAsInt(key);
        // Without a replica of the partition, this node has not watched the key for any time.
        return uses.idleTime(key, holds(partition) ? heldSinceMillis.get(partition) : Long.MAX_VALUE);
    }
}
