package io.murmur.actor;

import io.murmur.cluster.membership.TimeOfDay;
import io.murmur.machine.Now;

/// The clock for expiry: it follows the clocks of most members, see [TimeOfDay]. Thread-safe: membership updates it,
/// all others read it.
public final class ClusterClock implements NodeClock {

    private volatile TimeOfDay time = TimeOfDay.own(SYSTEM.now());

    public void follow(TimeOfDay told) {
        time = told;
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

    /// See [TimeOfDay#unsureMillis].
    public long unsureMillis() {
        return time.unsureMillis();
    }

    /// The time to which lifetimes are added, see [TimeOfDay#latestMillis].
    public long latestMillis() {
        return time.latestMillis(System.nanoTime(), System.currentTimeMillis());
    }
}
