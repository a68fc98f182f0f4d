package io.murmur.actor;

import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.machine.Now;

/// The clock that key expiry uses. It follows the clocks of the majority of members, see [TimeOfDay].
///
/// Thread-safe: the membership actor updates it, and any thread may read it.
public final class ClusterClock implements NodeClock {

    private volatile TimeOfDay time = TimeOfDay.ofLocalClock(SYSTEM.now());

    public void update(TimeOfDay newTime) {
        time = newTime;
    }

    @Override
    public Now now() {
        long nanos = System.nanoTime();
        return new Now(nanos, time.wallMillis(nanos), System.currentTimeMillis());
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    /// Returns by how much the time for lifetimes is ahead of the time for expiry. The two differ only if the
    /// correct clock cannot be identified.
    public long uncertaintyMillis() {
        return time.uncertaintyMillis();
    }

    /// Returns the time to which a key's time to live is added, see [TimeOfDay#latestMillis].
    public long latestMillis() {
        return time.latestMillis(System.nanoTime(), System.currentTimeMillis());
    }
}
