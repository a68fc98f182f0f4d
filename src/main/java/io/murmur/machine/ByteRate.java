package io.murmur.machine;

/// The rate limit of a [Budget]. An operator may change it while work is running.
@FunctionalInterface
public interface ByteRate {

    long perSecond();

    /// A limit that never changes.
    record Fixed(long perSecond) implements ByteRate {}
}
