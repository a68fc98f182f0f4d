package io.murmur.machine;

import java.util.function.Supplier;

/// Checks of conditions that can only be false because of a defect. Always enabled.
///
/// Do not use them for bytes from outside: invalid input is answered with an error.
public final class Invariant {

    private Invariant() {}

    /// Throws [InvariantViolation] with `message` if `holds` is false.
    public static void check(boolean holds, String message) {
        if (!holds) {
            throw new InvariantViolation(message);
        }
    }

    /// Throws [InvariantViolation] if `holds` is false. `message` is evaluated only then.
    public static void check(boolean holds, Supplier<String> message) {
        if (!holds) {
            throw new InvariantViolation(message.get());
        }
    }
}
