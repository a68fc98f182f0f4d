package io.murmur.server.redis.backup;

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
final class DumpedKeys {

    private DumpedKeys() {}

    /// Returns the key with all its concurrent values, or null if the key does not exist.
    static @Nullable DumpedKey of(
            Key key, @Nullable KeyContent keyContent, StoredObject object, DataDependencies dependencies) {
        if (keyContent == null) {
            return null;
        }
        List<Sibling> values =
                keyContent.content() instanceof Content.Text ? dependencies.visibleSiblings(key, object) : List.of();
        if (values.size() < 2) {
            return new DumpedKey(
                    key,
                    keyContent.expiry() == Lifetime.PLAIN ? DumpedKey.NEVER : keyContent.expiry(),
                    payloadOf(values.isEmpty() ? keyContent.content() : textOf(values.getFirst())));
        }
        // The payload holds the first value of a string. Its other concurrent values are stored separately.
        List<Sibling> others = values.subList(1, values.size());
        return new DumpedKey(
                key,
                object.expiryTimeOf(values.getFirst()),
                payloadOf(textOf(values.getFirst())),
                others.stream().map(other -> textOf(other).value()).toList(),
                others.stream().map(object::expiryTimeOf).toList());
    }

    private static Content.Text textOf(Sibling visible) {
        return new Content.Text(Objects.requireNonNull(visible.value()));
    }

    private static Value payloadOf(Content content) {
        return Value.ofOwned(DumpWriter.write(content));
    }
}
