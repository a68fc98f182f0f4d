package io.murmur.server.redis.cluster;

/// Tells `HELLO` and `INFO` which role the node has on one port. Thread-safe.
public interface RoleView {

    /// Returns the role as `HELLO` shows it: `master`, `replica` or `sentinel`.
    String roleName();

    /// Returns the lines of the `Replication` section of `INFO`, or on the sentinel port those of `Sentinel`.
    String infoLines();
}
