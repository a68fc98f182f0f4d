package io.murmur.leaderless.value.type.counter;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.leaderless.value.RunningTotal;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.Totals;
import io.murmur.machine.Value;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the value of a counter as readers see it. The value is the sum of all writers' running totals, minus the
/// parts that have been superseded. If the key also has a plain value that is a number, the sum is added to that
/// number.
public final class CounterView {

    private static final int DIGITS_MAX = 20;

    private CounterView() {}

    /// Returns the sum of the whole increments that have neither expired nor been superseded.
    ///
    /// @param wallMillis the time that decides whether an increment has expired
    public static long sum(StoredObject object, long wallMillis) {
        return incrementsOf(object, wallMillis).whole();
    }

    static Increments incrementsOf(StoredObject object, long wallMillis) {
        Increments increments = new Increments();
        for (Sibling sibling : object.siblings()) {
            RunningTotal count = sibling.keyTotal();
            if (count != null && object.expiryTimeOf(sibling) > wallMillis) {
                increments.add(count);
                Totals.Entry superseded =
                        object.superseded().entryOf(sibling.dot().actor());
                // An entry from before this count began belongs to an earlier count, so it is not subtracted.
                if (superseded != null && superseded.dot().counter() >= count.since()) {
                    increments.subtract(superseded.total(), superseded.fraction());
                }
            }
        }
        return increments;
    }

    /// Returns the number that a reader sees. It is 0 if the key does not exist, and null if its value is not a
    /// number.
    public static @Nullable Long visibleNumber(StoredObject object, ConflictRule rule, long wallMillis) {
        List<Sibling> visible = object.visible(rule, wallMillis);
        return visible.isEmpty()
                ? Long.valueOf(0)
                : parseNumber(visible.getFirst().value());
    }

    /// Parses the value as a number. Returns null unless the value has exactly the form that `Long.toString` writes.
    public static @Nullable Long parseNumber(@Nullable Value value) {
        if (value == null || value.length() == 0 || value.length() > DIGITS_MAX) {
            return null;
        }
        String text = new String(value.bytes(), StandardCharsets.ISO_8859_1);
        try {
            long number = Long.parseLong(text);
            return text.equals(Long.toString(number)) ? number : null;
        } catch (NumberFormatException _) {
            return null;
        }
    }
}
