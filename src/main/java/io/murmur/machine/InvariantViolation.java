package io.murmur.machine;

/// An [Invariant] does not hold. The actor in which this happens stops; nobody catches this exception to continue.
public final class InvariantViolation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InvariantViolation(String message) {
        super(message);
    }
}
