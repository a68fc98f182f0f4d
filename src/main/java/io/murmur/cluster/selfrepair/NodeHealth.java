package io.murmur.cluster.selfrepair;

import java.util.List;

/// The state of a member's own data, as far as self-repair depends on it.
///
/// @param isIntact whether the replicas serve requests, have lost no data, and have no known corrupt rows
/// @param storedBytes the approximate size of the data
/// @param spareBytes the free disk space above the reserve; not negative
/// @param isDiskFull whether the disk may have no room even for an epoch
/// @param weakNamespaces the namespaces in which a client of this process has lowered the write quorum to 1
public record NodeHealth(
        boolean isIntact, long storedBytes, long spareBytes, boolean isDiskFull, List<String> weakNamespaces) {

    /// With less free space than this, a disk counts as full.
    public static final long FREE_BYTES_MIN = 4 << 20;

    public NodeHealth {
        weakNamespaces = List.copyOf(weakNamespaces);
    }
}
