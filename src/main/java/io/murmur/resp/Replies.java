package io.murmur.resp;

import java.util.List;

/// Constants for common replies, and an estimate of the size of a reply.
public final class Replies {

    public static final Reply OK = new Reply.Simple("OK");
    public static final Reply QUEUED = new Reply.Simple("QUEUED");
    public static final Reply NULL = new Reply.Null();
    public static final Reply NULL_ARRAY = new Reply.NullArray();
    public static final Reply EMPTY = new Reply.Array(List.of());
    public static final Reply ZERO = new Reply.Int(0);
    public static final Reply DATABASES_OFF =
            Reply.error("DB index is out of range: this cluster has only database 0 until its operator"
                    + " enables the others (murmur databases)");

    private static final int OVERHEAD_BYTES = 32;

    private Replies() {}

    /// Returns the approximate number of bytes that a reply takes, in memory or in a message.
    public static long weightOf(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> OVERHEAD_BYTES + (long) bulk.bytes().length;
            case Reply.Verbatim(var text) -> weightOf(text);
            case Reply.Simple(var text) -> weightOf(text);
            case Reply.Failure(var code, var message) -> weightOf(code) + weightOf(message);
            case Reply.Array(var elements) -> weightOf(elements);
            case Reply.Set(var elements) -> weightOf(elements);
            case Reply.Map(var elements) -> weightOf(elements);
            case Reply.Int _, Reply.Real _, Reply.Bool _, Reply.Null _, Reply.NullArray _ -> OVERHEAD_BYTES;
        };
    }

    private static long weightOf(List<Reply> elements) {
        long weight = OVERHEAD_BYTES;
        for (Reply element : elements) {
            weight += weightOf(element);
        }
        return weight;
    }

    /// Estimates the size of a string. A non-ASCII character takes up to three bytes.
    private static long weightOf(String text) {
        long weight = OVERHEAD_BYTES;
        for (int i = 0; i < text.length(); i++) {
            weight += text.charAt(i) < 0x80 ? 1 : 3;
        }
        return weight;
    }
}
