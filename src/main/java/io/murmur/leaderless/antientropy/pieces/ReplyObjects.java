package io.murmur.leaderless.antientropy.pieces;

import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Reads and replaces the objects in the replies of repair. A page ends with the object that exceeds its size, so only
/// the last object can be large.
final class ReplyObjects {

    private ReplyObjects() {}

    /// Returns the objects of `reply`, or an empty list if it is not a reply of repair.
    static List<KeyedObject> of(SyncRequest request, SyncReply reply) {
        if (reply instanceof SyncReply.MissingSent page) {
            return page.objects();
        } else if (reply instanceof SyncReply.KeysShown shown && request instanceof SyncRequest.ShowKeys show) {
            return IntStream.range(0, shown.objects().size())
                    .mapToObj(index -> new KeyedObject(
                            show.partition(),
                            show.keys().get(index),
                            shown.objects().get(index)))
                    .toList();
        }
        return reply instanceof SyncReply.ObjectsSent page ? page.objects() : List.of();
    }

    /// Returns `reply` with `object` as its last object.
    static SyncReply withLast(SyncReply reply, StoredObject object) {
        if (reply instanceof SyncReply.MissingSent(var correlation, var objects, var replicas)) {
            return new SyncReply.MissingSent(correlation, withLast(objects, object), replicas);
        } else if (reply instanceof SyncReply.ObjectsSent(var correlation, var objects, var complete)) {
            return new SyncReply.ObjectsSent(correlation, withLast(objects, object), complete);
        }
        var shown = (SyncReply.KeysShown) reply;
        List<StoredObject> objects = new ArrayList<>(shown.objects());
        objects.set(objects.size() - 1, object);
        return new SyncReply.KeysShown(shown.correlation(), objects, shown.heads(), shown.hasLostRows(), shown.clock());
    }

    private static List<KeyedObject> withLast(List<KeyedObject> page, StoredObject object) {
        List<KeyedObject> objects = new ArrayList<>(page);
        KeyedObject last = objects.removeLast();
        objects.add(new KeyedObject(last.partition(), last.key(), object));
        return objects;
    }

    /// Returns the reply for a requester that does not get the object which `rest` lacks. In a page, an absent object
    /// says just that. Among shown keys it would mean that the peer lacks the key, so the key counts as unreadable.
    static SyncReply withoutLast(SyncReply rest) {
        return rest instanceof SyncReply.KeysShown ? new SyncReply.Declined(rest.correlation(), Refusal.ROTTEN) : rest;
    }

    /// Returns the page for a requester that already holds the object which `rest` lacks.
    static SyncReply withoutHeld(SyncReply rest) {
        return rest instanceof SyncReply.MissingSent(var correlation, var objects, var replicas)
                ? new SyncReply.MissingSent(correlation, objects.subList(0, objects.size() - 1), replicas)
                : rest;
    }
}
