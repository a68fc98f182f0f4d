package io.murmur.leaderless.antientropy.pieces;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.List;

/// Makes a reply to another member fit into a message, by leaving out its large object. Stateless.
public record ReplyShortener(PieceLimits limits, CommonFeatures features) {

    /// Returns `reply` itself if it fits, or if a member could not read a shorter one.
    public SyncReply shorten(SyncRequest request, SyncReply reply) {
        List<KeyedObject> objects = ReplyObjects.of(request, reply);
        long bytes = objects.stream()
                .mapToLong(keyed -> keyed.object().encodedBytes())
                .sum();
        if (bytes <= limits.replyBytesMax() || !features.has(Feature.OBJECT_PIECES)) {
            return reply;
        }
        KeyedObject last = objects.getLast();
        // A row is merged together with its head, so neither can be left out.
        if (last.key().isElementRow()) {
            return reply;
        }
        StoredObject object = last.object();
        var large = new LargeObject(
                last.partition(), last.key(), ObjectDigest.contentOf(object), object.encodedBytes(), object.context());
        return new SyncReply.InPieces(
                reply.correlation(), large, Value.EMPTY, ReplyObjects.withLast(reply, StoredObject.ABSENT));
    }
}
