package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds one reply to a `SendMissing` request: a page of the events that a peer lacks, with their objects.
final class MissingAnswer {

    private final Holdings holdings;
    private final int bytesMax;
    private final boolean reportsUnread;
    private final List<KeyedObject> objects = new ArrayList<>();
    private final List<SyncReply.Looked> lookups = new ArrayList<>();
    private int bytes;
    private boolean isPageFull;

    /// @param reportsUnread whether an event counts as not looked up if its row cannot be read
    MissingAnswer(Holdings holdings, int bytesMax, boolean reportsUnread) {
        this.holdings = holdings;
        this.bytesMax = bytesMax;
        this.reportsUnread = reportsUnread;
    }

    SyncReply build(long correlation, List<SurveyAnswer.Missing> replicas) {
        for (SurveyAnswer.Missing replica : replicas) {
            if (!isPageFull) {
                addReplica(replica);
            }
        }
        return new SyncReply.MissingSent(correlation, objects, lookups);
    }

    private void addReplica(SurveyAnswer.Missing replica) {
        PartitionClock unread = new PartitionClock();
        TreeMap<Key, StoredObject> addedObjects = new TreeMap<>();
        Dot lastDot = null;
        for (SurveyAnswer.LiveDot liveDot : replica.living()) {
            Key owner = liveDot.key().owner();
            RowDelta collection = replica.collections().get(owner);
            if (collection != null
                    && !addedObjects.containsKey(owner)
                    && !tryAdd(replica.partition(), owner, collection, addedObjects)) {
                isPageFull = true;
                break;
            }
            StoredObject alreadyAdded = addedObjects.get(liveDot.key());
            StoredObject object = alreadyAdded != null || liveDot.key().isElementRow()
                    ? alreadyAdded
                    : holdings.object(replica.partition(), liveDot.key());
            if (object == null || !object.context().covers(liveDot.dot())) {
                // The object is unreadable or does not contain the event: a row was lost.
                markUnread(liveDot.dot(), unread);
            } else if (alreadyAdded != null || tryAdd(replica.partition(), liveDot.key(), object)) {
                addedObjects.put(liveDot.key(), object);
            } else {
                isPageFull = true;
                break;
            }
            lastDot = liveDot.dot();
        }
        addLookupResult(replica, lastDot, unread);
    }

    private void markUnread(Dot dot, PartitionClock unread) {
        if (reportsUnread) {
            unread.add(dot);
        }
    }

    /// Adds an object if it fits into the page. The object may have changed since the lane's survey. It then still
    /// contains the event, or an event that superseded it.
    ///
    /// @return false if the page is full
    private boolean tryAdd(int partition, Key key, StoredObject object) {
        int size = object.encodedBytes();
        if (!objects.isEmpty() && bytes + size > bytesMax) {
            return false;
        }
        bytes += size;
        objects.add(new KeyedObject(partition, key, object));
        return true;
    }

    /// Adds the head of a large collection, directly followed by its rows.
    private boolean tryAdd(int partition, Key owner, RowDelta collection, Map<Key, StoredObject> added) {
        int size = Math.toIntExact(collection.encodedBytes());
        if (!objects.isEmpty() && bytes + size > bytesMax) {
            return false;
        }
        bytes += size;
        objects.add(new KeyedObject(partition, owner, collection.head()));
        collection.rows().forEach((key, row) -> objects.add(new KeyedObject(partition, key, row)));
        added.put(owner, collection.head());
        added.putAll(collection.rows());
        return true;
    }

    private void addLookupResult(SurveyAnswer.Missing replica, @Nullable Dot lastDot, PartitionClock unread) {
        // Not even the first object of this replica fitted into the page, so there is nothing to report.
        if (isPageFull && lastDot == null) {
            return;
        }
        PartitionClock dots = isPageFull && lastDot != null ? replica.looked().upTo(lastDot) : replica.looked();
        boolean complete = replica.isComplete() && !isPageFull && unread.isEmpty();
        lookups.add(new SyncReply.Looked(
                replica.partition(), replica.root(), dots.minus(unread), complete, replica.coversKnown()));
        // If the lane stopped early in this replica, the page ends here too.
        isPageFull |= !replica.isComplete();
    }
}
