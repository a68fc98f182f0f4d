package io.murmur.pubsub;

import io.murmur.resp.ByteSink;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// An encoded message or confirmation, shared by all subscribers of one event loop that have not read it yet.
final class Push {

    /// Estimated memory without the bytes.
    private static final int WEIGHT = 48;
    /// Estimated memory of a place in the queue of a subscriber.
    private static final int PLACE = 8;

    /// Shorter ones stay in the heap.
    private static final int OUTSIDE_BYTES_MIN = 4 << 10;

    private final int length;
    private ByteBuffer bytes;
    private @Nullable Arena outside;
    private int holders;

    /// @param bytes an array of RESP. A push of RESP3 differs from it in the first byte only
    Push(byte[] bytes) {
        this.length = bytes.length;
        this.bytes = ByteBuffer.wrap(bytes);
    }

    /// The bytes of a message of `channel` for the subscribers of `topic`.
    static byte[] encode(Topic topic, Topic channel, byte[] payload) {
        Reply word = topic.kind().word("message");
        Reply name = Reply.bulk(channel.name().bytes());
        return ReplyEncoder.encode(
                topic.kind() == Topic.Kind.PATTERN
                        ? Reply.listing(word, Reply.bulk(topic.name().bytes()), name, Reply.bulk(payload))
                        : Reply.listing(word, name, Reply.bulk(payload)),
                RespVersion.RESP2);
    }

    int length() {
        return length;
    }

    void writeTo(ByteSink sink, int offset, int count) {
        sink.put(bytes.limit(offset + count).position(offset));
    }

    /// All its subscribers have it in their mailboxes. A large one leaves the heap: while it waits for slow ones it
    /// would be copied by each collection, and then fill the old generation, whose collection stops the node.
    @SuppressWarnings("MustBeClosedChecker") // The last release closes the arena.
    void delivered() {
        if (holders > 0 && length >= OUTSIDE_BYTES_MIN) {
            Arena arena = Arena.ofConfined();
            outside = arena;
            bytes = arena.allocate(length).asByteBuffer().put(bytes.clear());
        }
    }

    long weight() {
        return WEIGHT + (long) length;
    }

    /// One more subscriber holds it. Returns the memory that this takes.
    long retain() {
        return PLACE + (holders++ == 0 ? weight() : 0);
    }

    /// One subscriber less holds it. Returns the memory that this frees.
    long release() {
        if (--holders == 0 && outside != null) {
            outside.close();
        }
        return PLACE + (holders == 0 ? weight() : 0);
    }
}
