package io.murmur.resp;

import java.util.List;

/// Constants for common replies, and an estimate of the size of a reply.
public final class Replies {

    public static final Reply OK = new Reply.Simple("OK");
    public static final Reply QUEUED = new Reply.Simple("QUEUED");
    public static final Reply NULL = new Reply.Null();
    public static final Reply NULL_ARRAY = new Reply.NullArray();
    public static final Reply EMPTY_ARRAY = new Reply.Array(List.of());
    public static final Reply ZERO = new Reply.Int(0);
    public static final Reply DATABASES_OFF =
            Reply.error("DB index is out of range: this cluster has only database 0 until its operator"
                    + " enables the others (murmur databases)");

    private static final int OVERHEAD_BYTES = 32;

    private Replies() {}

    /// Returns the approximate number of bytes that a reply takes, in memory or in a message.
    public static long estimateBytes(Reply reply) {
        // Each reply is estimated several times. These tests are inlined, unlike the switch.
        if (reply instanceof Reply.Bulk bulk) {
            return OVERHEAD_BYTES + (long) bulk.bytes().length;
        }
        return reply instanceof Reply.Int ? OVERHEAD_BYTES : estimateAny(reply);
    }

    private static long estimateAny(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> estimateBytes(bulk);
            case Reply.Verbatim(var text) -> estimateBytes(text);
            case Reply.Simple(var text) -> estimateBytes(text);
            case Reply.Failure(var code, var message) -> estimateBytes(code) + estimateBytes(message);
            case Reply.Array(var elements) -> estimateBytes(elements);
            case Reply.Set(var elements) -> estimateBytes(elements);
            case Reply.Map(var elements) -> estimateBytes(elements);
            case Reply.Int _, Reply.Real _, Reply.Bool _, Reply.Null _, Reply.NullArray _ -> OVERHEAD_BYTES;
        };
    }

    private static long estimateBytes(List<Reply> elements) {
        long totalBytes = OVERHEAD_BYTES;
        for (Reply element : elements) {
            totalBytes += estimateBytes(element);
        }
        return totalBytes;
    }

    /// Estimates the size of a string. A non-ASCII character takes up to three bytes.
    private static long estimateBytes(String text) {
        long totalBytes = OVERHEAD_BYTES;
        for (int i = 0; i < text.length(); i++) {
            totalBytes += text.charAt(i) < 0x80 ? 1 : 3;
        }
        return totalBytes;
    }
}
