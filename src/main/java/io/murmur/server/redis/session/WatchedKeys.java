package io.murmur.server.redis.session;

import io.murmur.consensus.group.GroupMessage.Watched;
import java.util.ArrayList;
import java.util.List;

/// The keys that a connection watches, all of one group.
///
/// @param group [#ANY] if there are none
public record WatchedKeys(int partition, List<Watched> keys) {

    /// Stands for every group.
    public static final int ANY = -1;

    /// Stands for keys of a namespace in which nobody can tell whether they change.
    private static final int ELSEWHERE = -3;

    /// For a client that watches keys of such a namespace: no transaction may rely on it.
    public static final WatchedKeys VAIN = new WatchedKeys(ELSEWHERE, List.of());

    public static final WatchedKeys NONE = new WatchedKeys(ANY, List.of());

    public WatchedKeys {
        keys = List.copyOf(keys);
    }

    /// With more keys of the same group.
    public WatchedKeys with(int more, List<Watched> others) {
        List<Watched> all = new ArrayList<>(keys);
        all.addAll(others);
        return new WatchedKeys(more, all);
    }
}
