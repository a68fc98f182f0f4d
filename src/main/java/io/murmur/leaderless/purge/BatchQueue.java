package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.replica.message.DeletedKey;
import io.murmur.leaderless.replica.message.ReplicaReply.KeyVote;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A [PurgeQueue] that purges all keys of a wave in one round. Not thread-safe.
///
/// Under constant writes, the replicas always lack the newest deletes, and their clocks have gaps near the end. A key
/// therefore waits for half of [PurgeSettings#waveMillis] before the vote, and gets several attempts. If a wave purges
/// nothing, a replica is probably catching up, and the pause before the next wave doubles.
final class BatchQueue implements PurgeQueue {

    /// The limits on the number of waiting keys and on their total length. Below them, a key is always accepted.
    private static final int KEYS_MAX = 2_048;

    private static final int KEY_BYTES_MAX = 64 * 1024;

    /// The factor by which a busy partition may exceed these limits, while the node has spare room.
    private static final int SPARE_FACTOR = 32;

    /// The total length of the keys at which a wave ends, so that its messages stay small.
    private static final int WAVE_KEY_BYTES_MAX = 32 * 1024;

    /// @param dueNanos the time from which the replicas probably have the delete
    /// @param attempts the number of votes on the key that have failed
    private record Waiting(DeletedKey key, long dueNanos, int attempts) {}

    private final int partition;
    private final PurgeSettings settings;
    private final BooleanSupplier hasSpareRoom;
    /// The keys in the order in which they become due.
    private final LinkedHashMap<Key, Waiting> waitingKeys = new LinkedHashMap<>();
    private int waitingBytes;
    /// The keys of the running round.
    private List<Waiting> wave = List.of();
    /// Whether the running wave had no room for some keys that were due.
    private boolean isWaveFull;
    private long nextWaveNanos;
    /// The current pause between waves that purge nothing, or 0 if the last wave was successful.
    private long backoffMillis;

    /// @param hasSpareRoom tells whether all partitions of the node together hold few enough keys
    BatchQueue(int partition, PurgeSettings settings, BooleanSupplier hasSpareRoom) {
        this.partition = partition;
        this.settings = settings;
        this.hasSpareRoom = hasSpareRoom;
    }

    @Override
    public boolean add(ListedKey key, Now now) {
        if (size() == 0 && backoffMillis == 0) {
            nextWaveNanos = now.nanosAfterMillis(settings.waveMillis());
        }
        Waiting earlier = waitingKeys.get(key.key());
        if (earlier != null && earlier.key().digest() == key.digest()) {
            return true;
        }
        if (earlier == null && isFull()) {
            return false;
        }
        append(new DeletedKey(key.key(), key.digest()), 0, now);
        return true;
    }

    private void append(DeletedKey key, int attempts, Now now) {
        var waiting = new Waiting(key, now.nanosAfterMillis(settings.waveMillis() / 2), attempts);
        if (waitingKeys.putLast(key.key(), waiting) == null) {
            waitingBytes += key.key().length();
        }
    }

    @Override
    public boolean isFull() {
        int factor = hasSpareRoom.getAsBoolean() ? SPARE_FACTOR : 1;
        return waitingKeys.size() >= factor * KEYS_MAX || waitingBytes >= factor * KEY_BYTES_MAX;
    }

    @Override
    public int size() {
        return waitingKeys.size() + wave.size();
    }

    @Override
    public List<PurgeSubject> nextWave(int roundsMax, Now now) {
        boolean isLong = backoffMillis == 0 && waitingKeys.size() >= settings.waveKeysMax();
        if (!wave.isEmpty() || !(isLong || now.hasReached(nextWaveNanos)) || !hasDueKey(now)) {
            return List.of();
        }
        List<Waiting> taken = new ArrayList<>();
        int bytes = 0;
        while (hasDueKey(now) && taken.size() < settings.waveKeysMax() && bytes < WAVE_KEY_BYTES_MAX) {
            Waiting next = waitingKeys.pollFirstEntry().getValue();
            taken.add(next);
            bytes += next.key().key().length();
        }
        waitingBytes -= bytes;
        wave = taken;
        isWaveFull = hasDueKey(now);
        return List.of(new PurgeSubject.DeadKeys(
                partition, taken.stream().map(Waiting::key).toList()));
    }

    private boolean hasDueKey(Now now) {
        return !waitingKeys.isEmpty()
                && now.hasReached(waitingKeys.firstEntry().getValue().dueNanos());
    }

    @Override
    public boolean recordResult(PurgeRound round, Now now) {
        List<KeyVote> results = round.results();
        boolean keepsAll = true;
        for (int i = 0; i < Math.min(results.size(), wave.size()); i++) {
            if (results.get(i) == KeyVote.NOT_YET) {
                keepsAll &= retry(wave.get(i), now);
            }
        }
        // A replica did not examine these keys, because the objects were large. They return to the front of the
        // queue.
        for (int i = wave.size() - 1; i >= results.size(); i--) {
            Waiting unexamined = wave.get(i);
            Key key = unexamined.key().key();
            if (!waitingKeys.containsKey(key)) {
                waitingKeys.putFirst(key, unexamined);
                waitingBytes += key.length();
            }
        }
        boolean hasFailed = results.contains(KeyVote.NOT_YET) && !results.contains(KeyVote.AGREES);
        boolean hasMore = isWaveFull || results.size() < wave.size();
        backoffMillis = hasFailed
                ? Math.min(Math.max(2 * backoffMillis, settings.waveMillis()), settings.rescanDelayMillis())
                : 0;
        nextWaveNanos = now.nanosAfterMillis(hasFailed ? backoffMillis : hasMore ? 0 : settings.waveMillis());
        wave = List.of();
        return keepsAll;
    }

    /// Queues a key again, unless a newer delete of it is waiting.
    ///
    /// @return false if the key has used all its attempts
    private boolean retry(Waiting failed, Now now) {
        int attempts = failed.attempts() + 1;
        if (attempts >= settings.attemptsMax()) {
            return false;
        }
        if (!waitingKeys.containsKey(failed.key().key())) {
            append(failed.key(), attempts, now);
        }
        return true;
    }

    @Override
    public void markBehind(NodeId replica, Now now) {
        backoffMillis = settings.waveMillis();
        nextWaveNanos = now.nanosAfterMillis(backoffMillis);
    }

    @Override
    public void markCaughtUp(NodeId replica, Now now) {
        backoffMillis = 0;
        nextWaveNanos = Math.min(nextWaveNanos, now.nanosAfterMillis(settings.waveMillis()));
    }

    @Override
    public boolean wantsKeys(Now now) {
        return backoffMillis == 0 || size() == 0;
    }

    @Override
    public long scanPauseMillis() {
        // The scan continues as soon as the queue has room again.
        return 0;
    }
}
