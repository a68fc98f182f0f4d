package io.murmur.leaderless.repair.scrub;

/// Settings of scrub.
///
/// @param cycleMillis time for reading all rows of the node once, unless `bytesPerSecond` makes it longer
/// @param bytesPerSecond rate limit for reading objects
/// @param pageBytes size of objects read at a time
public record ScrubSettings(long cycleMillis, long bytesPerSecond, int pageBytes) {

    public static final ScrubSettings DEFAULT = new ScrubSettings(86_400_000, 8L << 20, 256 * 1024);
}
