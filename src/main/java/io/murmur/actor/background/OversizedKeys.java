package io.murmur.actor.background;

import io.murmur.machine.Key;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// The keys that this node could not repair lately, because it has too little memory to merge them. Repair keeps
/// trying, so a key that is not reported again is no longer affected. Thread-safe.
public final class OversizedKeys {

    private static final long MEMORY_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int KEYS_MAX = 100;

    private final LongSupplier nanoClock;
    private final Map<Key, Long> reportedNanos = new TreeMap<>();

    public OversizedKeys(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /// Records a failed repair, and returns whether the key is newly counted.
    synchronized boolean record(Key key) {
        return (count() < KEYS_MAX || reportedNanos.containsKey(key))
                && reportedNanos.put(key, nanoClock.getAsLong()) == null;
    }

    public synchronized int count() {
        long nowNanos = nanoClock.getAsLong();
        reportedNanos.values().removeIf(nanos -> nowNanos - nanos > MEMORY_NANOS);
        return reportedNanos.size();
    }
}
