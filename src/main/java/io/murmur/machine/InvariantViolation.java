package io.murmur.machine;

/// Thrown when an [Invariant] does not hold. The actor in which this happens stops. Code must not catch this
/// exception in order to continue.
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
