package io.murmur.shard.raft;

import io.murmur.consensus.raft.RaftRecord;
import io.murmur.machine.Invariant;
import java.util.ArrayDeque;

/// Tracks which records of the node's shared log contain the entries of one Raft group that no checkpoint covers yet.
/// The shard must not release those records. Mutable.
final class EntryPlaces {

    /// The index of the group's last entry in one log record, and the number of that record.
    private record Place(long lastIndex, long record) {}

    private final ArrayDeque<Place> places = new ArrayDeque<>();

    /// The last log record into which all entries after the checkpoint were rewritten, or 0 if there is none.
    private long repeatedIn;

    /// Records that the log record with the number `record` contains `written`.
    void note(RaftRecord written, long record) {
        if (written instanceof RaftRecord.Entries(var entries)) {
            Invariant.check(
                    places.isEmpty() || places.getLast().record() <= record,
                    "log records must be noted in order");
            places.add(new Place(entries.getLast().index(), record));
        }
    }

    /// Records that all entries after the checkpoint are rewritten into this log record. Once it is synced, the
    /// earlier records are no longer needed.
    void repeat(long record) {
        repeatedIn = record;
    }

    /// Returns the first log record that contains an entry after index `settled`, or `Long.MAX_VALUE` if there is
    /// none.
    ///
    /// @param synced the last log record that is on disk
    long neededFrom(long settled, long synced) {
        long replaced = repeatedIn <= synced ? repeatedIn : 0;
        while (!places.isEmpty()
                && (places.getFirst().lastIndex() <= settled
                        || places.getFirst().record() < replaced)) {
            places.removeFirst();
        }
        return places.isEmpty() ? Long.MAX_VALUE : places.getFirst().record();
    }
}
