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
    private final LinkedHashMap<Key, ListedKey> waiting = new LinkedHashMap<>();
    private int waitingBytes;
    private long waveNanos;
    private long scanNanos;
    /// The segment at which the next scan begins. The previous scan stopped there, because the list of waiting keys
    /// was full.
    private int nextSegment;

    private int inFlight;
    /// Whether any key of the current wave was purged.
    private boolean purgedAny;
    /// The replicas that voted against a key of the current wave.
    private final TreeSet<NodeId> dissenters = new TreeSet<>();
    /// Replicas that probably lack deletes.
    private final TreeSet<NodeId> behind = new TreeSet<>();
    private long trialNanos;

    /// Creates an empty list, and schedules the first scan for deleted keys.
    Tombstones(PurgeSettings settings, Now now) {
        this.settings = settings;
        this.scanNanos = now.nanosAfterMillis(settings.waveMillis());
    }

    void add(ListedKey key, Now now) {
        if (waiting.isEmpty() && inFlight == 0) {
            waveNanos = now.nanosAfterMillis(settings.waveMillis());
        }
        if (waiting.containsKey(key.key())) {
            waiting.put(key.key(), key);
        } else if (isFull()) {
            // Drop the key. The earliest permitted scan will find it again.
            scanIn(0, now);
        } else {
            waiting.put(key.key(), key);
            waitingBytes += key.key().bytes().length;
        }
    }

    /// Returns whether no more keys can be added at the moment.
    boolean isFull() {
        return waiting.size() >= KEYS_MAX || waitingBytes >= KEY_BYTES_MAX;
    }

    int size() {
        return waiting.size() + inFlight;
    }

    /// Returns the next *wave*: a batch of keys that are purged together. The list is empty while other keys of
    /// this partition are being purged.
    List<ListedKey> nextWave(int max, Now now) {
        if (waiting.isEmpty() || inFlight > 0 || !now.hasReached(waveNanos) || isWaitingForTrial(now)) {
            return List.of();
        }
        // While a replica is behind, try a single key.
        int size = behind.isEmpty() ? Math.min(max, settings.waveKeysMax()) : 1;
        List<ListedKey> wave = waiting.values().stream().limit(size).toList();
        for (ListedKey key : wave) {
            waiting.remove(key.key());
            waitingBytes -= key.key().bytes().length;
        }
        inFlight = wave.size();
        waveNanos = now.nanosAfterMillis(settings.waveMillis());
        return wave;
    }

    /// Records that the purge of a key has succeeded or failed.
    ///
    /// @param dissenter another replica that does not have the delete, or null if there is none
    void ended(boolean isPurged, @Nullable NodeId dissenter, Now now) {
        inFlight--;
        purgedAny |= isPurged;
        if (!isPurged) {
            scanIn(0, now);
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
            behind.clear();
        } else {
            dissenters.forEach(replica -> markBehind(replica, now));
        }
        purgedAny = false;
        dissenters.clear();
    }

    /// Marks a replica as behind, because it is unreachable or seems to lack deletes.
    void markBehind(NodeId replica, Now now) {
        behind.add(replica);
        trialNanos = now.nanosAfterMillis(settings.scanAgainMillis());
    }

    /// Records that `replica` holds the same data as this node.
    void markCaughtUp(NodeId replica) {
        behind.remove(replica);
    }

    private boolean isWaitingForTrial(Now now) {
        return !behind.isEmpty() && !now.hasReached(trialNanos);
    }

    /// Schedules a scan after at least `millis`.
    void scanIn(long millis, Now now) {
        long due = now.nanosAfterMillis(Math.clamp(millis, settings.scanAgainMillis(), settings.everyMillis()));
        scanNanos = Math.min(scanNanos, due);
    }

    /// Schedules a scan for the time at which a key expires. That time may be in the past if the write arrived
    /// late.
    void scanAfter(long expiresAt, Now now) {
        if (expiresAt != Expiry.NEVER) {
            scanIn(expiresAt - now.wallMillis(), now);
        }
    }

    boolean isScanDue(Now now) {
        boolean isUseful = behind.isEmpty() || (waiting.isEmpty() && !isWaitingForTrial(now));
        return now.hasReached(scanNanos) && !isFull() && isUseful;
    }

    /// Records the start of a scan.
    ///
    /// @return the segment at which the scan begins
    int beginScan(Now now) {
        scanNanos = now.nanosAfterMillis(settings.everyMillis());
        if (nextSegment > 0) {
            // This scan skips the first segments, so another scan must follow soon.
            scanIn(0, now);
        }
        return nextSegment;
    }

    /// Records the end of a scan.
    ///
    /// @param segment the segment at which the next scan must begin, or 0 if this scan was complete
    void endScan(int segment, Now now) {
        nextSegment = segment;
        if (segment > 0) {
            scanIn(0, now);
        }
    }
}
