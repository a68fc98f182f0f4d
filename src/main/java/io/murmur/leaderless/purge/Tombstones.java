package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.value.Expiry;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The deleted keys of one partition that wait to be purged, and the time of the next scan for more. Only the first
/// replica of a partition has an instance. Mutable, owned by one [PurgeMachine].
///
/// A replica that returns after an absence lacks recent deletes, and would vote against purging them. Until an
/// exchange shows that it has caught up, only a single key is therefore tried from time to time. These trials are
/// needed because under constant writes, an exchange may never find two nodes equal.
final class Tombstones {

    /// The maximum number of waiting keys. A later scan finds any further keys.
    private static final int KEYS_MAX = 4_096;

    private static final int KEY_BYTES_MAX = 128 * 1024;

    private final PurgeSettings settings;
    private final LinkedHashMap<Key, ListedKey> waitingKeys = new LinkedHashMap<>();
    private int waitingBytes;
    private long nextWaveNanos;
    private long nextScanNanos;
    /// The segment at which the next scan begins. The previous scan stopped there, because the list of waiting keys
    /// was full.
    private int nextSegment;

    private int inFlight;
    /// Whether any key of the current wave was purged.
    private boolean purgedAny;
    /// The replicas that voted against a key of the current wave.
    private final TreeSet<NodeId> dissenters = new TreeSet<>();
    /// Replicas that probably lack deletes.
    private final TreeSet<NodeId> laggingReplicas = new TreeSet<>();
    private long nextTrialNanos;

    /// Creates an empty list, and schedules the first scan for deleted keys.
    Tombstones(PurgeSettings settings, Now now) {
        this.settings = settings;
        this.nextScanNanos = now.nanosAfterMillis(settings.waveMillis());
    }

    void add(ListedKey key, Now now) {
        if (waitingKeys.isEmpty() && inFlight == 0) {
            nextWaveNanos = now.nanosAfterMillis(settings.waveMillis());
        }
        if (waitingKeys.containsKey(key.key())) {
            waitingKeys.put(key.key(), key);
        } else if (isFull()) {
            // Drop the key. The earliest permitted scan will find it again.
            scheduleScan(0, now);
        } else {
            waitingKeys.put(key.key(), key);
            waitingBytes += key.key().bytes().length;
        }
    }

    /// Returns whether no more keys can be added at the moment.
    boolean isFull() {
        return waitingKeys.size() >= KEYS_MAX || waitingBytes >= KEY_BYTES_MAX;
    }

    int size() {
        return waitingKeys.size() + inFlight;
    }

    /// Returns the next *wave*: a batch of keys that are purged together. The list is empty while other keys of
    /// this partition are being purged.
    List<ListedKey> nextWave(int max, Now now) {
        if (waitingKeys.isEmpty() || inFlight > 0 || !now.hasReached(nextWaveNanos) || isWaitingForTrial(now)) {
            return List.of();
        }
        // While a replica is behind, try a single key.
        int size = laggingReplicas.isEmpty() ? Math.min(max, settings.waveKeysMax()) : 1;
        List<ListedKey> wave = waitingKeys.values().stream().limit(size).toList();
        for (ListedKey key : wave) {
            waitingKeys.remove(key.key());
            waitingBytes -= key.key().bytes().length;
        }
        inFlight = wave.size();
        nextWaveNanos = now.nanosAfterMillis(settings.waveMillis());
        return wave;
    }

    /// Records that the purge of a key has succeeded or failed.
    ///
    /// @param dissenter another replica that does not have the delete, or null if there is none
    void recordResult(boolean isPurged, @Nullable NodeId dissenter, Now now) {
        inFlight--;
        purgedAny |= isPurged;
        if (!isPurged) {
            scheduleScan(0, now);
        }
        if (dissenter != null) {
            dissenters.add(dissenter);
        }
        if (inFlight == 0) {
            endWave(now);
        }
    }

    /// Evaluates a finished wave. A replica that voted no counts as behind only if no key of the wave was purged,
    /// because a single key may just have been written again.
    private void endWave(Now now) {
        if (purgedAny) {
            laggingReplicas.clear();
        } else {
            dissenters.forEach(replica -> markBehind(replica, now));
        }
        purgedAny = false;
        dissenters.clear();
    }

    /// Marks a replica as behind, because it is unreachable or seems to lack deletes.
    void markBehind(NodeId replica, Now now) {
        laggingReplicas.add(replica);
        nextTrialNanos = now.nanosAfterMillis(settings.rescanDelayMillis());
    }

    /// Records that `replica` holds the same data as this node.
    void markCaughtUp(NodeId replica) {
        laggingReplicas.remove(replica);
    }

    private boolean isWaitingForTrial(Now now) {
        return !laggingReplicas.isEmpty() && !now.hasReached(nextTrialNanos);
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
        boolean isUseful = laggingReplicas.isEmpty() || (waitingKeys.isEmpty() && !isWaitingForTrial(now));
        return now.hasReached(nextScanNanos) && !isFull() && isUseful;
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
            scheduleScan(0, now);
        }
    }
}
