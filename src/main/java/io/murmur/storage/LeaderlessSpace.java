package io.murmur.storage;

import io.murmur.storage.rocks.Database;
import io.murmur.storage.rocks.Reclaimable;
import io.murmur.storage.rocks.WriteBack;
import java.io.IOException;
import java.util.function.LongPredicate;

/// Frees space in the database of the leaderless namespaces. RocksDB can free a deleted object only after its tables
/// have the delete, so the delayed rows are settled first.
record LeaderlessSpace(Database database, WriteBack writeBack) implements Reclaimable {

    @Override
    public void inspectSpace(boolean isShortOfSpace, LongPredicate hasSpaceFor) throws IOException {
        writeBack.settleIdle(hasSpaceFor);
        database.inspectSpace(isShortOfSpace, hasSpaceFor);
    }

    @Override
    public boolean compactIfDue(LongPredicate hasSpaceFor) throws IOException {
        return database.compactIfDue(hasSpaceFor);
    }

    @Override
    public boolean reclaim(LongPredicate hasSpaceFor) throws IOException {
        writeBack.settleAll(hasSpaceFor);
        return database.reclaim(hasSpaceFor);
    }
}
