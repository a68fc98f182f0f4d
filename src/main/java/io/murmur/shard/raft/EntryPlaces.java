package io.murmur.shard.raft;

import io.murmur.consensus.raft.RaftRecord;
import java.util.ArrayDeque;

/// Which records of the node's log have the entries of a group that are in no checkpoint. Mutable.
final class EntryPlaces {

    /// The last of the entries in one record.
    private record Place(long lastIndex, long record) {}

    private final ArrayDeque<Place> places = new ArrayDeque<>();

    /// The last record that has repeated all entries that are in no checkpoint; 0 if none has.
    private long repeatedIn;

    /// A record of the node's log has this for the group.
    void note(RaftRecord written, long record) {
        if (written instanceof RaftRecord.Entries(var entries)) {
            places.add(new Place(entries.getLast().index(), record));
        }
    }

    /// This record repeats all entries that are in no checkpoint, so earlier ones are not needed once it is synced.
    void repeat(long record) {
        repeatedIn = record;
    }

    /// The first record with an entry behind `settled`; the greatest number if there is none.
    ///
    /// @param synced the last record that is on the disk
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
