package io.murmur.pubsub;

import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;

/// An encoded message or confirmation, shared by all subscribers of one event loop that have not read it yet.
final class Push {

    /// Estimated memory without the bytes.
    private static final int WEIGHT = 48;
    /// Estimated memory of a place in the queue of a subscriber.
    private static final int PLACE = 8;

    private final byte[] bytes;
    private int holders;

    /// @param bytes an array of RESP. A push of RESP3 differs from it in the first byte only
    Push(byte[] bytes) {
        this.bytes = bytes;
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

    byte[] bytes() {
        return bytes;
    }

    long weight() {
        return WEIGHT + (long) bytes.length;
    }

    /// One more subscriber holds it. Returns the memory that this takes.
    long retain() {
        return PLACE + (holders++ == 0 ? weight() : 0);
    }

    /// One subscriber less holds it. Returns the memory that this frees.
    long release() {
        return PLACE + (--holders == 0 ? weight() : 0);
    }
}
