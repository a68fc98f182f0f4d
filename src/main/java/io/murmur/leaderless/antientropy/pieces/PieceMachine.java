package io.murmur.leaderless.antientropy.pieces;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.answer.Holdings;
import io.murmur.leaderless.antientropy.message.LargeObject;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.value.ObjectDigest;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.DataTypes;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Completes the replies that lack a large object, one at a time. Their requesters are told to keep waiting meanwhile.
/// If the peer drops that version or stops replying, or if it is too large to merge, the requester gets the reply
/// without it, and continues with the other keys. Not thread-safe.
public final class PieceMachine {

    /// The timeout of the first request for a piece. The peer has to read the whole object.
    private static final long RETRY_MILLIS = 5_000;

    private static final int ATTEMPTS_MAX = 2;
    private static final int WAITING_MAX = 8;

    /// The longest time to wait until the replica has merged an object. A refused merge changes nothing.
    private static final long MERGE_MILLIS_MAX = 10_000;

    /// A fetched object, with the digest that this node's object had before.
    private record Merging(LargeObject object, long earlierDigest, long deadlineNanos) {}

    private record Shortened(NodeId peer, LargeObject object, SyncReply rest) {}

    private final PieceLimits limits;
    private final Holdings holdings;
    private final RequestSender requests;
    private final ArrayDeque<Shortened> waiting = new ArrayDeque<>();

    /// The encoding of the first waiting object while it is fetched, and otherwise null.
    private byte @Nullable [] encoded;

    private int receivedBytes;
    private @Nullable Merging merging;

    public PieceMachine(PieceLimits limits, Holdings holdings, Correlations correlations) {
        this.limits = limits;
        this.holdings = holdings;
        this.requests = new RequestSender(RETRY_MILLIS, ATTEMPTS_MAX, correlations);
    }

    /// Handles any reply that this node receives.
    public void onReply(NodeId from, SyncReply reply, Now now, Outputs<PieceNotice> out) {
        if (reply instanceof SyncReply.InPieces(_, var object, _, var rest) && rest != null) {
            enqueue(new Shortened(from, object, rest), out);
        } else if (encoded != null && requests.acceptReply(from, reply)) {
            onPiece(encoded, reply, now, out);
        }
        beginNext(now, out);
    }

    private void enqueue(Shortened reply, Outputs<PieceNotice> out) {
        boolean isRetry = waiting.stream()
                .anyMatch(other -> other.peer().equals(reply.peer())
                        && other.rest().correlation() == reply.rest().correlation());
        if (isRetry) {
            return;
        } else if (waiting.size() < WAITING_MAX) {
            waiting.add(reply);
        } else {
            deliver(reply, null, out);
        }
    }

    public void tick(Now now, Outputs<PieceNotice> out) {
        requests.tick(now, out);
        if (encoded != null && !requests.isWaiting(now)) {
            finish(null, now, out);
        }
        beginNext(now, out);
        for (Shortened reply : waiting) {
            out.publish(new PieceNotice.Replied(
                    reply.peer(), new SyncReply.Arriving(reply.rest().correlation())));
        }
    }

    private void beginNext(Now now, Outputs<PieceNotice> out) {
        while (encoded == null && !waiting.isEmpty() && !isMerging(now)) {
            Shortened next = waiting.element();
            LargeObject large = next.object();
            if (digestOf(large) == large.digest()) {
                deliverHeld(waiting.remove(), out);
            } else if (limits.canMerge(large, ownObjectOf(large))) {
                encoded = new byte[large.bytes()];
                receivedBytes = 0;
                requestPiece(now, out);
            } else {
                out.publish(new PieceNotice.TooLarge(next.peer(), large));
                deliver(waiting.remove(), null, out);
            }
        }
    }

    /// Delivers a reply whose object this node already holds. Shown keys are compared, so they need the object.
    private void deliverHeld(Shortened reply, Outputs<PieceNotice> out) {
        if (reply.rest() instanceof SyncReply.KeysShown) {
            StoredObject own = ownObjectOf(reply.object());
            deliver(reply, ObjectDigest.contentOf(own) == reply.object().digest() ? own : null, out);
        } else {
            out.publish(new PieceNotice.Replied(reply.peer(), ReplyObjects.withoutHeld(reply.rest())));
        }
    }

    /// Returns whether the previous object may still be in memory. Another one may not fit beside it.
    private boolean isMerging(Now now) {
        if (merging != null
                && (now.hasReached(merging.deadlineNanos()) || digestOf(merging.object()) != merging.earlierDigest())) {
            merging = null;
        }
        return merging != null;
    }

    private long digestOf(LargeObject large) {
        return holdings.digest(large.partition(), large.key());
    }

    private StoredObject ownObjectOf(LargeObject large) {
        return Objects.requireNonNullElse(holdings.object(large.partition(), large.key()), StoredObject.ABSENT);
    }

    private void requestPiece(Now now, Outputs<PieceNotice> out) {
        Shortened first = waiting.element();
        var request = new SyncRequest.SendPiece(
                requests.nextCorrelation(), first.object(), receivedBytes, limits.pieceBytes());
        requests.send(first.peer(), request, now, out);
    }

    private void onPiece(byte[] whole, SyncReply reply, Now now, Outputs<PieceNotice> out) {
        if (!(reply instanceof SyncReply.InPieces(_, _, var piece, _))
                || piece.length() == 0
                || piece.length() > whole.length - receivedBytes) {
            finish(null, now, out);
            return;
        }
        System.arraycopy(piece.bytes(), 0, whole, receivedBytes, piece.length());
        receivedBytes += piece.length();
        if (receivedBytes < whole.length) {
            requestPiece(now, out);
        } else {
            finish(decode(whole, waiting.element().object().digest()), now, out);
        }
    }

    private static @Nullable StoredObject decode(byte[] whole, long digest) {
        try {
            return ObjectDigest.contentOf(whole) == digest ? DataTypes.readObject(whole) : null;
        } catch (MalformedBytes _) {
            return null;
        }
    }

    private void finish(@Nullable StoredObject object, Now now, Outputs<PieceNotice> out) {
        encoded = null;
        if (object != null) {
            LargeObject large = waiting.element().object();
            merging = new Merging(large, digestOf(large), now.nanosAfterMillis(MERGE_MILLIS_MAX));
        }
        deliver(waiting.remove(), object, out);
    }

    private static void deliver(Shortened reply, @Nullable StoredObject object, Outputs<PieceNotice> out) {
        out.publish(new PieceNotice.Replied(
                reply.peer(),
                object == null ? ReplyObjects.withoutLast(reply.rest()) : ReplyObjects.withLast(reply.rest(), object)));
    }
}
