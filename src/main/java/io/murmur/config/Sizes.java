package io.murmur.config;

/// Calculations with memory sizes that both the defaults and the readers of the settings need.
public final class Sizes {

    private static final long MIB = 1L << 20;
    private static final long EXTRA_CACHE_BYTES = 32 * MIB;

    private Sizes() {}

    /// Formats a size for a message. A large size is rounded down to whole MiB.
    public static String text(long bytes) {
        return Units.size(bytes < MIB ? bytes : bytes / MIB * MIB);
    }

    /// Formats a size exactly and without a space, such as `2GiB`.
    public static String exactWord(long bytes) {
        return Units.size(bytes).replace(" ", "");
    }

    /// Returns the default of `murmur.consensus.cache` for a size of `murmur.storage.cache`. A small size is used
    /// as it is. A large size is reduced, because it was chosen for a machine that has no memory for a second cache
    /// of that size.
    public static long consensusCacheBeside(long storageCacheBytes) {
        return Math.min(storageCacheBytes, storageCacheBytes / 2 + EXTRA_CACHE_BYTES);
    }
}
