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

/// Computes a HyperLogLog as readers see it.
public final class HyperLogLogView {

    private HyperLogLogView() {}

    /// Returns the union of all additions, and of the plain value if that is also a HyperLogLog. The result is empty
    /// if the key does not exist, and null if the key has another type.
    ///
    /// @param rule decides which of several plain values readers see
    /// @param wallMillis the time that decides whether a value has expired
    public static @Nullable HyperLogLog of(StoredObject object, ConflictRule rule, long wallMillis) {
        if (!hasOtherValues(object)) {
            return HyperLogLogAddition.in(object, wallMillis);
        }
        KeyType type = object.typeAt(rule, wallMillis);
        if (type == null) {
            return HyperLogLog.EMPTY;
        }
        // `visible` has already combined the additions with the plain value, in Redis's format.
        List<Sibling> visible = type == KeyType.STRING ? object.visible(rule, wallMillis) : List.of();
        Value value = visible.isEmpty() ? null : visible.getFirst().value();
        return value == null ? null : RedisForm.read(value.bytes());
    }

    /// Returns whether the key exists and has another type. The check is fast if the key holds only HyperLogLog
    /// additions.
    ///
    /// @param rule decides which of several plain values readers see
    /// @param wallMillis the time that decides whether a value has expired
    public static boolean hasOtherType(StoredObject object, ConflictRule rule, long wallMillis) {
        return hasOtherValues(object) && of(object, rule, wallMillis) == null;
    }

    private static boolean hasOtherValues(StoredObject object) {
        return object.siblings().stream()
                .anyMatch(sibling -> sibling.isValue() && !(sibling.part() instanceof HyperLogLogAddition));
    }
}
