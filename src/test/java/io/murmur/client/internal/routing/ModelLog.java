package io.murmur.client.internal.routing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The log of the Raft group that local sessions use, and how far each node has applied it. The value of its only key
/// is the index of the last write, and so is a session's token.
final class ModelLog {

    static final String KEY = "local";

    private final Timeline time;
    private final List<Long> commitMillis = new ArrayList<>();
    private final Map<String, Integer> indexesByTag = new HashMap<>();

    ModelLog(Timeline time) {
        this.time = time;
    }

    /// Appends a write, unless it is already in the log.
    void append(String tag) {
        if (indexesByTag.putIfAbsent(tag, commitIndex() + 1) == null) {
            commitMillis.add(time.millis());
        }
    }

    /// Returns the index of a write, or 0 if it is not in the log.
    int indexOf(String tag) {
        return indexesByTag.getOrDefault(tag, 0);
    }

    int commitIndex() {
        return commitMillis.size();
    }

    /// Returns the index that a node has applied. Each node lags by its own time, and stops while it is isolated.
    int appliedAt(ModelCluster.Node node) {
        while (!node.isIsolated
                && node.appliedIndex < commitIndex()
                && commitMillis.get(node.appliedIndex) + node.lagMillis <= time.millis()) {
            node.appliedIndex++;
        }
        return node.appliedIndex;
    }
}
