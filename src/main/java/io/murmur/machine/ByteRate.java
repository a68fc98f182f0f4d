package io.murmur.machine;

/// The rate limit of a [Budget]. An operator may change it while work is running.
@FunctionalInterface
public interface ByteRate {

    long perSecond();

    /// Returns whether an operator has changed the limit. It then also applies to urgent repairs.
    default boolean isTuned() {
        return false;
    }

    /// A limit that never changes.
    record Fixed(long perSecond) implements ByteRate {}
}
