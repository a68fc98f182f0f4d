package io.murmur.machine;

import java.util.function.Supplier;

/// Checks conditions that can be false only because of a bug. The checks are always enabled.
///
/// Do not use them to validate external input, which must be rejected with an error instead.
public final class Invariant {

    private Invariant() {}

    /// Throws [InvariantViolation] with `message` if `condition` is false.
    public static void check(boolean condition, String message) {
        if (!condition) {
            throw new InvariantViolation(message);
        }
    }

    /// Throws [InvariantViolation] if `condition` is false. `message` is evaluated only then.
    public static void check(boolean condition, Supplier<String> message) {
        if (!condition) {
            throw new InvariantViolation(message.get());
        }
    }
}
