package io.murmur.server.redis.connection;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Consecutive requests of one command for one Raft group, which a connection has read together. They share one
/// [PendingCommand] and one hand-over to the shard, because that bookkeeping costs more than a short read. The group
/// still executes each request as a command of its own, and the replies may arrive in any order. Used only on the
/// connection's event loop.
final class Burst {

    private static final int REQUESTS_MAX = 128;

    /// Keeps a burst small for the limit of bytes in flight, which lets small commands pass large ones.
    private static final long WEIGHT_MAX = 32 << 10;

    private final List<Request> requests = new ArrayList<>(16);
    private long weight;

    /// The replies that have arrived and are not written yet. The array is allocated for the first reply.
    private @Nullable Reply[] replies = {};

    private int writtenCount;

    Burst(Request first) {
        add(first);
    }

    boolean hasSpaceFor(Request request) {
        return requests.size() < REQUESTS_MAX && weight + request.weight() <= WEIGHT_MAX;
    }

    void add(Request request) {
        requests.add(request);
        weight += request.weight();
    }

    List<Request> requests() {
        return requests;
    }

    boolean isAnswered(int position) {
        return position < writtenCount || (position < replies.length && replies[position] != null);
    }

    /// Stores a reply, and returns by how much it raises the memory that its request holds.
    long answer(int position, Reply reply) {
        if (isAnswered(position)) {
            throw new IllegalStateException("a request of a burst was answered twice");
        } else if (replies.length == 0) {
            replies = new Reply[requests.size()];
        }
        replies[position] = reply;
        return excessOf(reply, requests.get(position));
    }

    private static long excessOf(Reply reply, Request request) {
        return Math.max(0, Replies.estimateBytes(reply) - PendingCommand.heldBytesOf(request));
    }

    /// Returns the first reply that is not written yet, or null if it has not arrived.
    @Nullable
    Reply nextReply() {
        return writtenCount < replies.length ? replies[writtenCount] : null;
    }

    boolean isAtLastReply() {
        return writtenCount == requests.size() - 1;
    }

    /// Drops the [#nextReply], and returns the memory that it has held together with its request.
    long removeNextReply() {
        Request request = requests.get(writtenCount);
        long bytes = PendingCommand.heldBytesOf(request) + excessOf(Objects.requireNonNull(nextReply()), request);
        replies[writtenCount++] = null;
        return bytes;
    }

    boolean hasAllReplies() {
        return IntStream.range(0, requests().size()).allMatch(this::isAnswered);
    }
}
