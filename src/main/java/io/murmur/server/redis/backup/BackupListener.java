package io.murmur.server.redis.backup;

/// Learns what the clients that make backups report to this node. Any thread may call it.
@FunctionalInterface
public interface BackupListener {

    void onBackupComplete();

    /// Learns the period in which a continuous backup can restore every moment.
    default void onRestorable(long fromMillis, long untilMillis) {}

    /// Learns that the operator has ended the continuous backup on purpose.
    default void onFollowerRetired() {}

    /// Learns when a rehearsal of a restore succeeded.
    default void onRehearsed(long finishedMillis) {}
}
