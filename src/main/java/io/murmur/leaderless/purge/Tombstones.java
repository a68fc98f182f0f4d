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

/// The deleted keys of a partition that are to be purged, and when to scan for more. Only the first replica of a
/// partition has one. Mutable, owned by one [PurgeMachine].
///
/// A replica that comes back after an absence lacks recent deletes, and would vote against purging them. So until an
/// exchange shows that it has caught up, only a single key is tried from time to time. Such a trial is needed because
/// under constant writes two nodes may never be seen to hold the same data.
final class Tombstones {

    /// If there are more keys, a later scan finds them.
    private static final int KEYS_MAX = 4_096;

    private static final int KEY_BYTES_MAX = 128 * 1024;

    private final PurgeSettings settings;
    private final LinkedHashMap<Key, ListedKey> waiting = new LinkedHashMap<>();
    private int waitingBytes;
    private long waveNanos;
    private long scanNanos;
    /// Where the next scan begins. The last one ended there, because no more keys could be stored.
    private int nextSegment;

    private int inFlight;
    /// Whether a key of the current wave was purged. The following field holds the replicas that voted against others.
    private boolean purgedAny;
    private final TreeSet<NodeId> deniers = new TreeSet<>();
    /// Replicas that probably lack deletes.
    private final TreeSet<NodeId> behind = new TreeSet<>();
    private long trialNanos;

    /// Starts without keys. A scan will find them.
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
            scanIn(0, now);
        } else {
            waiting.put(key.key(), key);
            waitingBytes += key.key().bytes().length;
        }
    }

    /// Whether no more keys can be stored at the moment.
    boolean isFull() {
        return waiting.size() >= KEYS_MAX || waitingBytes >= KEY_BYTES_MAX;
    }

    int size() {
        return waiting.size() + inFlight;
    }

    /// The keys to purge next; none while others of this partition are being purged.
    List<ListedKey> nextWave(int max, Now now) {
        if (waiting.isEmpty() || inFlight > 0 || !now.hasReached(waveNanos) || isHopeless(now)) {
            return List.of();
        }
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

    /// A key was purged, or purging it has failed.
    ///
    /// @param denier another replica that does not have the delete; null if there is none
    void ended(boolean isPurged, @Nullable NodeId denier, Now now) {
        inFlight--;
        purgedAny |= isPurged;
        if (!isPurged) {
            scanIn(0, now);
        }
        if (denier != null) {
            deniers.add(denier);
        }
        if (inFlight == 0) {
            judge(now);
        }
    }

    /// A replica counts as behind only if no key of the wave was purged. A single key may just have been written to.
    private void judge(Now now) {
        if (purgedAny) {
            behind.clear();
        } else {
            deniers.forEach(replica -> isBehind(replica, now));
        }
        purgedAny = false;
        deniers.clear();
    }

    /// This replica is unreachable, or was a moment ago.
    void isBehind(NodeId replica, Now now) {
        behind.add(replica);
        trialNanos = now.nanosAfterMillis(settings.scanAgainMillis());
    }

    /// This replica holds the same data as this node.
    void hasCaughtUp(NodeId replica) {
        behind.remove(replica);
    }

    private boolean isHopeless(Now now) {
        return !behind.isEmpty() && !now.hasReached(trialNanos);
    }

    /// Schedules a scan after at least `millis`.
    void scanIn(long millis, Now now) {
        long due = now.nanosAfterMillis(Math.clamp(millis, settings.scanAgainMillis(), settings.everyMillis()));
        scanNanos = Math.min(scanNanos, due);
    }

    /// Schedules a scan for when a key has expired. A write that came late may have expired already.
    void scanAfter(long expiresAt, Now now) {
        if (expiresAt != Expiry.NEVER) {
            scanIn(expiresAt - now.wallMillis(), now);
        }
    }

    boolean isScanDue(Now now) {
        boolean isOfUse = behind.isEmpty() || (waiting.isEmpty() && !isHopeless(now));
        return now.hasReached(scanNanos) && !isFull() && isOfUse;
    }

    /// A scan begins.
    ///
    /// @return the segment with which it begins
    int beginScan(Now now) {
        scanNanos = now.nanosAfterMillis(settings.everyMillis());
        if (nextSegment > 0) {
            scanIn(0, now);
        }
        return nextSegment;
    }

    /// A scan ended.
    ///
    /// @param segment where the next one must begin; 0 if this one was complete
    void endScan(int segment, Now now) {
        nextSegment = segment;
        if (segment > 0) {
            scanIn(0, now);
        }
    }
}
