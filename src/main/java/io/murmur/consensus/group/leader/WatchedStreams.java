package io.murmur.consensus.group.leader;

import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Remembers the streams that clients have watched, until they change in a way that triggers `WATCH`. Not thread-safe.
///
/// A command such as `XACK` rewrites the row of its stream, and so raises its version, but Redis does not count it as a
/// change. This class lets [KeyVersions] ignore such versions. It may forget a stream, because the only result is an
/// `EXEC` that aborts without need. That happens when the term ends, and when many other streams are watched.
final class WatchedStreams {
    private static final int BYTES_MAX = 64 << 10;
    private static final int OVERHEAD_BYTES = 100;

    /// For each stream, a version after which no change has triggered `WATCH`. The latest `WATCH` comes last.
    private final SequencedMap<Key, Long> unchangedSince = new LinkedHashMap<>();

    private long bytes;

    /// Records a `WATCH` of a stream that has this version.
    void add(Key key, long version) {
        Long earlier = unchangedSince.get(key);
        unchangedSince.putLast(key, earlier == null ? version : earlier);
        bytes += earlier == null ? weightOf(key) : 0;
        while (bytes > BYTES_MAX) {
            forget(unchangedSince.firstEntry().getKey());
        }
    }

    /// Must be called for every workspace whose changes join the newest state.
    void recordChanges(Workspace workspace) {
        if (unchangedSince.isEmpty()) {
            return;
        }
        for (Key key : workspace.changes().keySet()) {
            if (unchangedSince.containsKey(key) && workspace.triggersWatch(key)) {
                forget(key);
            }
        }
    }

    /// Returns true if certainly no change after this version has triggered `WATCH`.
    boolean isUnchangedSince(long version, Key key) {
        Long since = unchangedSince.get(key);
        return since != null && since <= version;
    }

    private void forget(Key key) {
        unchangedSince.remove(key);
        bytes -= weightOf(key);
    }

    private static int weightOf(Key key) {
        return OVERHEAD_BYTES + key.length();
    }
}
