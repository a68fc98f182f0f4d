package io.murmur.leaderless.antientropy.pieces;

import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.features.Feature;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.message.KeyedObject;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Leaves the large object out of a reply to another member, and then sends it in pieces. Not thread-safe.
///
/// Clients may change the object between two pieces, so this class keeps the announced version. It keeps only one
/// version at a time. A version that a peer is fetching stays until the last piece or a timeout. Any other version
/// gives way to the next one, because a peer that cannot merge an object never fetches it. The pieces of a version that
/// is not kept come from the table, as long as the object does not change.
public final class PieceSource {

    /// How long a version is kept without a request. It covers the retries of the [PieceMachine].
    private static final long KEEP_MILLIS = 20_000;

    /// One version of an object. It is encoded for its first piece, and the decoded copy is then released.
    private static final class Version {
        private final long digest;
        private final Set<NodeId> fetchingPeers = new TreeSet<>();
        private @Nullable StoredObject object;
        private byte[] encoded = new byte[0];
        private long deadlineNanos;

        Version(long digest, StoredObject object) {
            this.digest = digest;
            this.object = object;
        }

        byte[] encoded() {
            if (object != null) {
                encoded = object.encoded();
                object = null;
            }
            return encoded;
        }
    }

    private final PieceLimits limits;
    private final CommonFeatures features;
    private final Holdings holdings;
    private @Nullable Version kept;

    public PieceSource(PieceLimits limits, CommonFeatures features, Holdings holdings) {
        this.limits = limits;
        this.features = features;
        this.holdings = holdings;
    }

    /// Returns whether all members can read the messages about large objects.
    public boolean isEnabled() {
        return features.has(Feature.OBJECT_PIECES);
    }

    /// Returns `reply` itself if it fits, or if a member could not read a shorter one.
    public SyncReply shorten(SyncRequest request, SyncReply reply, Now now) {
        List<KeyedObject> objects = ReplyObjects.of(request, reply);
        long bytes = objects.stream()
                .mapToLong(keyed -> keyed.object().encodedBytes())
                .sum();
        if (bytes <= limits.replyBytesMax() || !isEnabled()) {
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
        keep(new Version(large.digest(), object), now);
        return new SyncReply.InPieces(
                reply.correlation(), large, Value.EMPTY, ReplyObjects.withLast(reply, StoredObject.ABSENT));
    }

    /// Returns the requested piece. It is empty if this node no longer has that version.
    public SyncReply piece(NodeId peer, SyncRequest.SendPiece request, Now now) {
        Version version = versionOf(request.object());
        if (version == null) {
            return new SyncReply.InPieces(request.correlation(), request.object(), Value.EMPTY, null);
        }
        keep(version, now);
        byte[] encoded = version.encoded();
        int from = Math.min(request.offset(), encoded.length);
        int to = from + Math.min(request.bytesMax(), encoded.length - from);
        if (to < encoded.length) {
            version.fetchingPeers.add(peer);
        } else {
            version.fetchingPeers.remove(peer);
        }
        if (kept == version && version.fetchingPeers.isEmpty()) {
            kept = null;
        }
        return new SyncReply.InPieces(
                request.correlation(), request.object(), Value.ofOwned(Arrays.copyOfRange(encoded, from, to)), null);
    }

    public void tick(Now now) {
        if (kept != null && now.hasReached(kept.deadlineNanos)) {
            kept = null;
        }
    }

    private void keep(Version version, Now now) {
        version.deadlineNanos = now.nanosAfterMillis(KEEP_MILLIS);
        if (kept == null || kept.fetchingPeers.isEmpty()) {
            kept = version;
        }
    }

    private @Nullable Version versionOf(LargeObject large) {
        if (kept != null && kept.digest == large.digest()) {
            return kept;
        }
        StoredObject stored = holdings.object(large.partition(), large.key());
        return stored != null && ObjectDigest.contentOf(stored) == large.digest()
                ? new Version(large.digest(), stored)
                : null;
    }
}
