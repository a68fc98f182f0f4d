package io.murmur.resp;

/// The version of Redis that Murmur is compatible with. Clients and scripts use it to decide which features are
/// available.
public final class RedisVersion {
    public static final String TEXT = "7.4.0";

    /// The version with one byte for each part.
    public static final int NUMBER = 0x07_04_00;

    private RedisVersion() {}
}
