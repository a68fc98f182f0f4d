package io.murmur.leaderless.value.type.hyperloglog;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.hyperloglog.HyperLogLog;
import io.murmur.encoding.hyperloglog.RedisForm;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A HyperLogLog as readers see it.
public final class HyperLogLogView {

    private HyperLogLogView() {}

    /// The union of all additions and of the plain value, if that is a HyperLogLog, too. Empty if the key does
    /// not exist; null if it is of another type.
    ///
    /// @param rule which of several plain values readers see
    /// @param wallMillis the time at which expiry is judged
    public static @Nullable HyperLogLog of(StoredObject object, ConflictRule rule, long wallMillis) {
        if (!hasOthers(object)) {
            return HyperLogLogAddition.in(object, wallMillis);
        }
        KeyType type = object.typeAt(rule, wallMillis);
        if (type == null) {
            return HyperLogLog.EMPTY;
        }
        List<Sibling> visible = type == KeyType.STRING ? object.visible(rule, wallMillis) : List.of();
        Value value = visible.isEmpty() ? null : visible.getFirst().value();
        return value == null ? null : RedisForm.read(value.bytes());
    }

    /// Whether the key exists and is of another type. Fast if the key holds only HyperLogLog additions.
    ///
    /// @param rule which of several plain values readers see
    /// @param wallMillis the time at which expiry is judged
    public static boolean isSomethingElse(StoredObject object, ConflictRule rule, long wallMillis) {
        return hasOthers(object) && of(object, rule, wallMillis) == null;
    }

    private static boolean hasOthers(StoredObject object) {
        return object.siblings().stream()
                .anyMatch(sibling -> sibling.isValue() && !(sibling.part() instanceof HyperLogLogAddition));
    }
}
