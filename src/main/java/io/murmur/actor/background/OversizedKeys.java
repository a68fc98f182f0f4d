package io.murmur.actor.background;

import io.murmur.leaderless.antientropy.message.Flaw;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.machine.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// The keys that this node could not repair lately, because it has too little memory to merge them. Repair keeps
/// trying, so a key that is not reported again is no longer affected. Thread-safe.
public final class OversizedKeys {

    private static final long MEMORY_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int KEYS_MAX = 100;

    private record Report(int partition, long nanos) {}

    private final LongSupplier nanoClock;
    private final Map<Key, Report> reports = new TreeMap<>();

    public OversizedKeys(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /// Records a failed repair, and returns whether the key is newly counted.
    synchronized boolean record(int partition, Key key) {
        return (count() < KEYS_MAX || reports.containsKey(key))
                && reports.put(key, new Report(partition, nanoClock.getAsLong())) == null;
    }

    public synchronized int count() {
        long nowNanos = nanoClock.getAsLong();
        reports.values().removeIf(report -> nowNanos - report.nanos() > MEMORY_NANOS);
        return reports.size();
    }

    /// Adds the keys of a partition to the last page of its inspection, so that `verify` can name them.
    synchronized SyncReply.Inspected addTo(SyncReply.Inspected page) {
        if (page.nextSegment() < MerkleTree.SEGMENTS || count() == 0) {
            return page;
        }
        List<Flaw> flaws = new ArrayList<>(page.flaws());
        reports.forEach((key, report) -> {
            if (report.partition() == page.partition()) {
                flaws.add(new Flaw(Flaw.Kind.TOO_LARGE_TO_REPAIR, MerkleTree.segmentOf(key.hash()), key));
            }
        });
        return new SyncReply.Inspected(
                page.correlation(), page.partition(), page.nextSegment(), page.rows(), page.bytes(), flaws);
    }
}
