package io.murmur.backup.changes;

/// The moment that the user wants to restore.
public sealed interface Moment {

    /// The state after all changes up to a time.
    record At(long millis) implements Moment {}

    /// The present if the cluster of the backups is running, and otherwise [Latest].
    record Now(long millis) implements Moment {}

    /// The last state that the target has of each namespace.
    record Latest() implements Moment {}

    /// The state just before the last flush.
    record BeforeLastFlush() implements Moment {}
}
