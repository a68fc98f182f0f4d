package io.murmur.messaging.pubsub;

import io.murmur.resp.ByteSink;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// An encoded message or confirmation, shared by all subscribers of one event loop that have not read it yet.
final class Push {

    /// The estimated memory overhead of a push.
    private static final int OVERHEAD_BYTES = 48;
    /// The estimated memory of one entry in a subscriber's mailbox.
    private static final int ENTRY_BYTES = 8;

    /// The minimum size of a push that is moved off the heap.
    private static final int OFF_HEAP_BYTES_MIN = 4 << 10;

    private final int length;
    private ByteBuffer bytes;
    private @Nullable Arena offHeap;
    private int referenceCount;

    /// @param bytes an encoded RESP array. A RESP3 push differs from it only in the first byte
    Push(byte[] bytes) {
        this.length = bytes.length;
        this.bytes = ByteBuffer.wrap(bytes);
    }

    /// Encodes a message on `channel` for the subscribers of `topic`.
    static byte[] encode(Topic topic, Topic channel, byte[] payload) {
        Reply messageType = topic.kind().messageType("message");
        Reply name = Reply.bulk(channel.name().bytes());
        return ReplyEncoder.encode(
                topic.kind() == Topic.Kind.PATTERN
                        ? Reply.array(messageType, Reply.bulk(topic.name().bytes()), name, Reply.bulk(payload))
                        : Reply.array(messageType, name, Reply.bulk(payload)),
                RespVersion.RESP2);
    }

    int length() {
        return length;
    }

    void writeTo(ByteSink sink, int offset, int count) {
        sink.put(bytes.limit(offset + count).position(offset));
    }

    /// Called when the push is in the mailboxes of all its subscribers. Moves a large push off the heap. While it
    /// waits for slow subscribers, each young collection would otherwise copy it. It would then fill the old
    /// generation, whose collection pauses the node.
    @SuppressWarnings("MustBeClosedChecker") // The last release closes the arena.
    void onDelivered() {
        if (referenceCount > 0 && length >= OFF_HEAP_BYTES_MIN) {
            Arena arena = Arena.ofConfined();
            offHeap = arena;
            bytes = arena.allocate(length).asByteBuffer().put(bytes.clear());
        }
    }

    long weight() {
        return OVERHEAD_BYTES + (long) length;
    }

    /// Adds a reference from a mailbox. Returns the additional memory in use.
    long retain() {
        // The shared bytes count only for the first reference.
        return ENTRY_BYTES + (referenceCount++ == 0 ? weight() : 0);
    }

    /// Removes a reference from a mailbox. Returns the memory that is freed.
    long release() {
        if (--referenceCount == 0 && offHeap != null) {
            offHeap.close();
        }
        return ENTRY_BYTES + (referenceCount == 0 ? weight() : 0);
    }
}
