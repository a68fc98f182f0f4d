package io.murmur.access;

/// The resource limits of a configured user on one node.
///
/// @param connectionsMax the maximum number of open connections
/// @param commandsMax the maximum number of commands in flight
/// @param bytesMax the maximum memory for these commands and their replies
public record UserLimits(int connectionsMax, int commandsMax, long bytesMax) {

    /// Limits that are too high for a node to reach.
    public static final UserLimits NONE = new UserLimits(1_000_000, 1_000_000, 1L << 40);
}
