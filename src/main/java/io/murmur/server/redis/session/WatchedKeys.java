package io.murmur.server.redis.session;

import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupMessage.Watched;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that a connection watches, all of one group, or of one namespace that commits across groups.
///
/// @param group of one of them; null if there are no such keys
/// @param isUnwatchable whether it watches keys of a leaderless namespace, whose changes cannot be detected. No
///     transaction may rely on them
public record WatchedKeys(@Nullable GroupId group, List<Watched> keys, boolean isUnwatchable) {

    public static final WatchedKeys NONE = new WatchedKeys(null, List.of(), false);
    public static final WatchedKeys UNWATCHABLE = new WatchedKeys(null, List.of(), true);

    public WatchedKeys {
        keys = List.copyOf(keys);
    }

    /// With more keys.
    public WatchedKeys with(GroupId theirs, List<Watched> others) {
        List<Watched> all = new ArrayList<>(keys);
        all.addAll(others);
        return new WatchedKeys(theirs, all, false);
    }
}
