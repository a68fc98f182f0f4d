package io.murmur.server.redis.leaderless.copy;

import io.murmur.encoding.rdb.Content;
import io.murmur.encoding.rdb.DumpWriter;
import io.murmur.encoding.rdb.DumpedKey;
import io.murmur.leaderless.execution.KeyContent;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts leaderless keys to the format in which backups store them.
public final class DumpedKeys {

    private DumpedKeys() {}

    /// Returns the key with all its concurrent values, or null if the key does not exist.
    public static @Nullable DumpedKey of(
            Key key, @Nullable KeyContent keyContent, StoredObject object, DataDependencies dependencies) {
        if (keyContent == null) {
            return null;
        }
        // The payload holds the first value of a string. Its other concurrent values are stored separately.
        List<Value> otherValues = keyContent.content() instanceof Content.Text
                ? dependencies.visibleSiblings(key, object).stream()
                        .skip(1)
                        .map(Sibling::value)
                        .filter(Objects::nonNull)
                        .toList()
                : List.of();
        return new DumpedKey(
                key,
                keyContent.expiry() == Lifetime.PLAIN ? DumpedKey.NEVER : keyContent.expiry(),
                Value.ofOwned(DumpWriter.write(keyContent.content())),
                otherValues);
    }
}
