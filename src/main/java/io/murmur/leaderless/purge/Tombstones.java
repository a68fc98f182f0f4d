package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Now;

/// The deleted keys of one partition that wait to be purged, and the time of the next scan for more. Only the first
/// replica of a partition has an instance. Mutable, owned by one [PurgeMachine].
final class Tombstones {

    private final PurgeSettings settings;
    private final PurgeQueue queue;
    private long nextScanNanos;
    /// The segment at which the next scan begins. The previous scan stopped there, because the queue was full.
    private int nextSegment;

    /// Schedules the first scan for deleted keys.
    Tombstones(PurgeSettings settings, PurgeQueue queue, Now now) {
        this.settings = settings;
        this.queue = queue;
        this.nextScanNanos = now.nanosAfterMillis(settings.waveMillis());
    }

    PurgeQueue queue() {
        return queue;
    }

    void add(ListedKey key, Now now) {
        if (!queue.add(key, now)) {
            // The earliest permitted scan will find the key again.
            scheduleScan(0, now);
        }
    }

    /// Records the end of a round that the queue has begun.
    void recordResult(PurgeRound round, Now now) {
        if (!queue.recordResult(round, now)) {
            scheduleScan(0, now);
        }
    }

    /// Schedules a scan after at least `millis`.
    void scheduleScan(long millis, Now now) {
        long dueNanos =
                now.nanosAfterMillis(Math.clamp(millis, settings.rescanDelayMillis(), settings.scanIntervalMillis()));
        nextScanNanos = Math.min(nextScanNanos, dueNanos);
    }

    /// Schedules a scan for the time at which a key expires. That time may be in the past if the write arrived
    /// late.
    void scheduleScanAtExpiry(long expiresAt, Now now) {
        if (expiresAt != Expiry.NEVER) {
            scheduleScan(expiresAt - now.wallMillis(), now);
        }
    }

    boolean isScanDue(Now now) {
        return now.hasReached(nextScanNanos) && !queue.isFull() && queue.wantsKeys(now);
    }

    /// Records the start of a scan.
    ///
    /// @return the segment at which the scan begins
    int beginScan(Now now) {
        nextScanNanos = now.nanosAfterMillis(settings.scanIntervalMillis());
        if (nextSegment > 0) {
            // This scan skips the first segments, so another scan must follow soon.
            scheduleScan(0, now);
        }
        return nextSegment;
    }

    /// Records the end of a scan.
    ///
    /// @param segment the segment at which the next scan must begin, or 0 if this scan was complete
    void endScan(int segment, Now now) {
        nextSegment = segment;
        if (segment > 0) {
            nextScanNanos = Math.min(nextScanNanos, now.nanosAfterMillis(queue.scanPauseMillis()));
        }
    }
}
