package io.murmur.capacity;

import java.util.Arrays;
import java.util.List;

/// Finds the [Cutoff] of one limit. Any thread may ask, and one thread calls [#tick].
///
/// Eviction waits for the partitions that have no sample, because they may hold the coldest keys. But sparing keys must
/// never make a cache refuse writes. So that wait is bounded, and no key is spared while the coldest ones cannot be
/// evicted, for example because their group has no majority.
final class ColdestKeys {
    /// The coldest keys are the excess share of the bytes, plus this fraction.
    private static final double MARGIN = 0.04;

    /// If the excess is below this share and some keys are [overdue][Cutoff#forOverdue], only those are evicted.
    /// Otherwise busy partitions would remove each excess before a quiet partition with colder keys noticed it.
    private static final double SMALL_SHARE = 0.04;

    /// How long an excess waits for missing samples, and how long if writes wait too.
    private static final long SAMPLE_WAIT_MILLIS = 10_000;

    private static final long STALLED_SAMPLE_WAIT_MILLIS = 2_000;

    /// How long writes wait for the coldest keys to go. [Quota] refuses them some time later.
    private static final long STALL_MILLIS = 3_000;

    /// How long no key is spared after such a stall.
    private static final long SUSPENSION_MILLIS = 30_000;

    private final List<AgeExchange> members;
    private volatile Cutoff cutoff = Cutoff.PENDING;
    private volatile Cutoff smallExcessCutoff = Cutoff.PENDING;
    private boolean hasCandidates;
    private long waitStartMillis = Long.MAX_VALUE;
    private boolean ignoresUnsampled;
    private long suspendedUntilMillis;

    /// @param members the accounts from which the limit may evict
    ColdestKeys(List<AgeExchange> members) {
        this.members = members;
    }

    Cutoff cutoff(double excessShare) {
        return excessShare < SMALL_SHARE ? smallExcessCutoff : cutoff;
    }

    /// Returns the idle time of the coldest keys, or [Long#MAX_VALUE] if it is not known.
    long coldMillis() {
        Cutoff known = cutoff;
        return known.equals(Cutoff.NONE) || known.equals(Cutoff.PENDING) ? Long.MAX_VALUE : known.coldMillis();
    }

    /// Returns whether some node has recently seen a key that may be evicted.
    boolean hasCandidates() {
        return hasCandidates;
    }

    /// @param stalledMillis for how long writes have waited without any eviction
    void tick(double excessShare, long stalledMillis, long nowMillis) {
        long[] bytesByAge = new long[Cutoff.AGES];
        long unsampledBytes = 0;
        for (AgeExchange member : members) {
            Arrays.setAll(bytesByAge, age -> bytesByAge[age] + member.bytesOfAge(age));
            unsampledBytes += member.unsampledBytes();
        }
        long sampledBytes = Arrays.stream(bytesByAge).sum();
        hasCandidates = sampledBytes > 0;
        boolean isQuiet = excessShare == 0 && !hasCandidates;
        boolean lacksSamples = unsampledBytes > MARGIN * sampledBytes;
        waitStartMillis = lacksSamples && excessShare > 0 ? Math.min(waitStartMillis, nowMillis) : Long.MAX_VALUE;
        ignoresUnsampled = lacksSamples
                && !isQuiet
                && (ignoresUnsampled
                        || nowMillis - waitStartMillis >= SAMPLE_WAIT_MILLIS
                        || stalledMillis >= STALLED_SAMPLE_WAIT_MILLIS);
        if (hasCandidates && stalledMillis >= STALL_MILLIS) {
            suspendedUntilMillis = nowMillis + SUSPENSION_MILLIS;
        }
        if (nowMillis < suspendedUntilMillis) {
            cutoff = Cutoff.NONE;
        } else if (isQuiet || (lacksSamples && !ignoresUnsampled)) {
            cutoff = Cutoff.PENDING;
        } else {
            cutoff = cutoffFor((excessShare + MARGIN) * sampledBytes, bytesByAge);
        }
        Cutoff overdue = cutoff.forOverdue();
        boolean hasOverdue = !cutoff.equals(Cutoff.NONE)
                && !overdue.spares(cutoffFor(0, bytesByAge).coldAge());
        smallExcessCutoff = hasOverdue ? overdue : cutoff;
    }

    private static Cutoff cutoffFor(double coldestBytes, long[] bytesByAge) {
        long bytes = 0;
        for (int age = Cutoff.AGES - 1; age >= 0; age--) {
            bytes += bytesByAge[age];
            if (bytes > coldestBytes) {
                return new Cutoff(age);
            }
        }
        return Cutoff.NONE;
    }
}
