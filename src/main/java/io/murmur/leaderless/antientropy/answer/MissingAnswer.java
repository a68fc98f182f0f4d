package io.murmur.leaderless.antientropy.answer;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Builds one reply to a `SendMissing` request: a page of the events that a peer lacks, with their objects.
final class MissingAnswer {

    private final Holdings holdings;
    private final int bytesMax;
    private final boolean reportsUnread;
    private final List<KeyedObject> objects = new ArrayList<>();
    private final List<SyncReply.Looked> looked = new ArrayList<>();
    private int bytes;
    private boolean full;

    /// @param reportsUnread whether an event counts as not looked up if its row cannot be read
    MissingAnswer(Holdings holdings, int bytesMax, boolean reportsUnread) {
        this.holdings = holdings;
        this.bytesMax = bytesMax;
        this.reportsUnread = reportsUnread;
    }

    SyncReply make(long correlation, List<SurveyAnswer.Missing> replicas) {
        for (SurveyAnswer.Missing replica : replicas) {
            if (!full) {
                look(replica);
            }
        }
        return new SyncReply.MissingSent(correlation, objects, looked);
    }

    private void look(SurveyAnswer.Missing replica) {
        PartitionClock unread = new PartitionClock();
        TreeMap<Key, StoredObject> sent = new TreeMap<>();
        Dot last = null;
        for (SurveyAnswer.LivingDot living : replica.living()) {
            StoredObject known = sent.get(living.key());
            StoredObject object = known != null ? known : holdings.object(replica.partition(), living.key());
            if (object == null || !object.context().covers(living.dot())) {
                // The object is unreadable or does not contain the event: a row was lost.
                note(living.dot(), unread);
            } else if (known != null || take(replica.partition(), living.key(), object)) {
                sent.put(living.key(), object);
            } else {
                full = true;
                break;
            }
            last = living.dot();
        }
        report(replica, last, unread);
    }

    private void note(Dot dot, PartitionClock unread) {
        if (reportsUnread) {
            unread.add(dot);
        }
    }

    /// Adds an object if it fits into the page. The object may have changed since the lane's survey. It then still
    /// contains the event, or an event that superseded it.
    ///
    /// @return false if the page is full
    private boolean take(int partition, Key key, StoredObject object) {
        int size = object.encoded().length;
        if (!objects.isEmpty() && bytes + size > bytesMax) {
            return false;
        }
        bytes += size;
        objects.add(new KeyedObject(partition, key, object));
        return true;
    }

    private void report(SurveyAnswer.Missing replica, @Nullable Dot last, PartitionClock unread) {
        // Not even the first object of this replica fitted into the page, so there is nothing to report.
        if (full && last == null) {
            return;
        }
        PartitionClock dots = full && last != null ? replica.looked().upTo(last) : replica.looked();
        boolean complete = replica.all() && !full && unread.isEmpty();
        looked.add(new SyncReply.Looked(
                replica.partition(), replica.root(), dots.minus(unread), complete, replica.coversKnown()));
        // If the lane stopped early in this replica, the page ends here too.
        full |= !replica.all();
    }
}
