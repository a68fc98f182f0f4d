package io.murmur.storage;

/// An event that provides its own bytes and table rows, and so bypasses Pekko's serialization.
public interface StorableEvent {

    /// Returns the tag that identifies the format of the record, from 1 to 255.
    int recordTag();

    /// Returns the bytes to store in the journal.
    byte[] record();

    /// Writes the rows that the event changes.
    void writeRows(RowWriter rows);

    /// Called on the committer's thread when the write to the disk begins, before the event is reported as durable.
    /// Must neither block nor throw.
    ///
    /// @param nanos monotonic time
    default void onWriteBegins(long nanos) {}

    /// Returns whether the event must be synced before it is reported as durable.
    boolean requiresSync();
}
