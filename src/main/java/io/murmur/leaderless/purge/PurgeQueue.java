package io.murmur.leaderless.purge;

import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import java.util.List;

/// The deleted keys of one partition that wait to be purged. The queue decides when they are voted on. It is bounded,
/// and a scan of the index finds the keys that it has dropped.
sealed interface PurgeQueue permits BatchQueue, SingleKeyQueue {

    /// Adds a key.
    ///
    /// @return false if the key was dropped, because the queue is full
    boolean add(ListedKey key, Now now);

    boolean isFull();

    /// Returns the number of keys that are waiting or are being purged.
    int size();

    /// Takes the next *wave*: the keys that are purged together. Each subject needs one round. The list is empty while
    /// other keys of this partition are being purged.
    ///
    /// @param roundsMax the number of rounds that may begin
    List<PurgeSubject> nextWave(int roundsMax, Now now);

    /// Records the end of a round.
    ///
    /// @return false if a key was dropped that may still have to be purged
    boolean recordResult(PurgeRound round, Now now);

    /// Records that a replica is unreachable, so that it will lack deletes when it returns.
    void markBehind(NodeId replica, Now now);

    /// Records that `replica` holds the same data as this node.
    void markCaughtUp(NodeId replica, Now now);

    /// Returns whether a scan should look for more keys. While a replica lags, only an empty queue may want more.
    boolean wantsKeys(Now now);

    /// Returns how long a scan pauses after it has filled the queue.
    long scanPauseMillis();
}
