package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;

/// A [PurgeQueue] with one round for each key. It is used until all nodes can purge batches. Not thread-safe.
///
/// A replica that returns after an absence lacks recent deletes, and would vote against purging them. Until an
/// exchange shows that it has caught up, only a single key is therefore tried from time to time. These trials are
/// needed because under constant writes, an exchange may never find two nodes equal.
final class SingleKeyQueue implements PurgeQueue {

    /// The maximum number of waiting keys. A later scan finds any further keys.
    private static final int KEYS_MAX = 4_096;

    private static final int KEY_BYTES_MAX = 128 * 1024;

    private final NodeId self;
    private final PurgeSettings settings;
    private final LinkedHashMap<Key, ListedKey> waitingKeys = new LinkedHashMap<>();
    private int waitingBytes;
    private long nextWaveNanos;
    private int inFlight;
    /// Whether any key of the current wave was purged.
    private boolean purgedAny;
    /// The replicas that voted against a key of the current wave.
    private final TreeSet<NodeId> dissenters = new TreeSet<>();
    /// Replicas that probably lack deletes.
    private final TreeSet<NodeId> laggingReplicas = new TreeSet<>();
    private long nextTrialNanos;

    SingleKeyQueue(NodeId self, PurgeSettings settings) {
        this.self = self;
        this.settings = settings;
    }

    @Override
    public boolean add(ListedKey key, Now now) {
        if (waitingKeys.isEmpty() && inFlight == 0) {
            nextWaveNanos = now.nanosAfterMillis(settings.waveMillis());
        }
        if (!waitingKeys.containsKey(key.key())) {
            if (isFull()) {
                return false;
            }
            waitingBytes += key.key().bytes().length;
        }
        waitingKeys.put(key.key(), key);
        return true;
    }

    @Override
    public boolean isFull() {
        return waitingKeys.size() >= KEYS_MAX || waitingBytes >= KEY_BYTES_MAX;
    }

    @Override
    public int size() {
        return waitingKeys.size() + inFlight;
    }

    @Override
    public List<PurgeSubject> nextWave(int roundsMax, Now now) {
        if (waitingKeys.isEmpty() || inFlight > 0 || !now.hasReached(nextWaveNanos) || isWaitingForTrial(now)) {
            return List.of();
        }
        // While a replica is behind, try a single key.
        int size = laggingReplicas.isEmpty() ? Math.min(roundsMax, settings.waveKeysMax()) : 1;
        List<ListedKey> wave = waitingKeys.values().stream().limit(size).toList();
        for (ListedKey key : wave) {
            waitingKeys.remove(key.key());
            waitingBytes -= key.key().bytes().length;
        }
        inFlight = wave.size();
        nextWaveNanos = now.nanosAfterMillis(settings.waveMillis());
        return wave.stream().<PurgeSubject>map(PurgeSubject.DeadKey::new).toList();
    }

    @Override
    public boolean recordResult(PurgeRound round, Now now) {
        inFlight--;
        purgedAny |= round.isPurged();
        NodeId dissenter = round.dissenter();
        if (dissenter != null && !dissenter.equals(self)) {
            dissenters.add(dissenter);
        }
        if (inFlight == 0) {
            endWave(now);
        }
        return round.isPurged();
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

    @Override
    public void markBehind(NodeId replica, Now now) {
        laggingReplicas.add(replica);
        nextTrialNanos = now.nanosAfterMillis(settings.rescanDelayMillis());
    }

    @Override
    public void markCaughtUp(NodeId replica, Now now) {
        laggingReplicas.remove(replica);
    }

    private boolean isWaitingForTrial(Now now) {
        return !laggingReplicas.isEmpty() && !now.hasReached(nextTrialNanos);
    }

    @Override
    public boolean wantsKeys(Now now) {
        return laggingReplicas.isEmpty() || (waitingKeys.isEmpty() && !isWaitingForTrial(now));
    }

    @Override
    public long scanPauseMillis() {
        return settings.rescanDelayMillis();
    }
}
