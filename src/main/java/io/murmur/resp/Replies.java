package io.murmur.resp;

import java.util.List;

/// Constants for common replies, and an estimate of the size of a reply.
public final class Replies {

    public static final Reply OK = new Reply.Simple("OK");
    public static final Reply QUEUED = new Reply.Simple("QUEUED");
    public static final Reply NULL = new Reply.Null();
    public static final Reply NO_LISTING = new Reply.NoListing();
    public static final Reply EMPTY = new Reply.Listing(List.of());
    public static final Reply ZERO = new Reply.Whole(0);
    public static final Reply DATABASES_OFF = Reply.error(
            "DB index is out of range: this cluster has only database 0 until its operator"
 + " enables the others (murmur databases)");

    private static final int SMALL = 32;

    private Replies() {}

    /// Returns the approximate number of bytes that a reply takes, in memory or in a message.
    public static long weightOf(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> SMALL + (long) bulk.bytes().length;
            case Reply.Verbatim(var text) -> weightOf(text);
            case Reply.Simple(var text) -> weightOf(text);
            case Reply.Failure(var code, var sentence) -> weightOf(code) + weightOf(sentence);
            case Reply.Listing(var elements) -> weightOf(elements);
            case Reply.Unordered(var elements) -> weightOf(elements);
            case Reply.Pairs(var elements) -> weightOf(elements);
            case Reply.Whole _, Reply.Real _, Reply.Truth _, Reply.Null _, Reply.NoListing _ -> SMALL;
        };
    }

    private static long weightOf(List<Reply> elements) {
        long weight = SMALL;
        for (Reply element : elements) {
            weight += weightOf(element);
        }
        return weight;
    }

    /// Estimates the size of a string. A non-ASCII character takes up to three bytes.
    private static long weightOf(String text) {
        long weight = SMALL;
        for (int i = 0; i < text.length(); i++) {
            weight += text.charAt(i) < 0x80 ? 1 : 3;
        }
        return weight;
    }
}
