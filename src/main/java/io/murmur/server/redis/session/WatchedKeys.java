package io.murmur.server.redis.session;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.leaderless.execution.WatchedKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that a connection watches. They are all in one group, or in one namespace that has a commit protocol.
///
/// @param group the group of one of the keys; null if no keys of a group are watched
/// @param isUnwatchable whether the connection watches a key without a leader. A group cannot detect changes to
///     such a key, so its next transaction must fail
/// @param leaderless the keys of namespaces with `conditions = best-effort`. Empty if any other key is watched too
public record WatchedKeys(
        @Nullable GroupId group, List<Watched> keys, boolean isUnwatchable, List<WatchedKey> leaderless) {

    public static final WatchedKeys NONE = new WatchedKeys(null, List.of(), false, List.of());
    public static final WatchedKeys UNWATCHABLE = new WatchedKeys(null, List.of(), true, List.of());

    public WatchedKeys {
        keys = List.copyOf(keys);
        leaderless = List.copyOf(leaderless);
    }

    /// Returns a copy that also contains `addedKeys`, and whose group is `newGroup`.
    public WatchedKeys withKeys(GroupId newGroup, List<Watched> addedKeys) {
        List<Watched> all = new ArrayList<>(keys);
        all.addAll(addedKeys);
        return new WatchedKeys(newGroup, all, false, List.of());
    }

    /// Returns a copy that also contains these leaderless keys.
    public WatchedKeys withLeaderless(List<WatchedKey> addedKeys) {
        List<WatchedKey> all = new ArrayList<>(leaderless);
        all.addAll(addedKeys);
        return new WatchedKeys(null, List.of(), true, all);
    }
}
