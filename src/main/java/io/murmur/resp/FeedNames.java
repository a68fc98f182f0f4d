package io.murmur.resp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The names of the streams of a change feed: `orders:__changes__`, or `orders:__changes__{7}` for one group of a
/// spread namespace. The namespace `default` has no prefix.
public final class FeedNames {

    private static final String WORD = "__changes__";
    private static final byte[] WORD_BYTES = WORD.getBytes(StandardCharsets.US_ASCII);
    private static final int NAME_BYTES_MAX = 300;

    private FeedNames() {}

    public static String prefixOf(String namespace) {
        return namespace.equals("default") ? "" : namespace + ":";
    }

    public static String streamOf(String namespace) {
        return prefixOf(namespace) + WORD;
    }

    /// Returns the stream of the group that has the hash slot of `tag`.
    public static String streamOf(String namespace, int tag) {
        return streamOf(namespace) + "{" + tag + "}";
    }

    /// Returns the error for a reader of a namespace whose feed is off.
    public static CommandError offError(String namespace) {
        return new CommandError(
                "NOFEED",
                "the change feed is off; switch it on with murmur plan namespace " + namespace + " changes=24h");
    }

    /// Returns the error for a reader of a suspended feed. It names the retention time, because a shorter one would
    /// trim the feed.
    public static CommandError suspendedError(String namespace, long retentionMillis) {
        return new CommandError(
                "NOFEED",
                "the change feed is suspended, and stays only for its retention time; switch it on with murmur plan"
                        + " namespace " + namespace + " changes=" + Math.ceilDiv(retentionMillis, 1_000) + "s");
    }

    /// Returns the prefix of the namespace if a key has the form of such a name, and otherwise null. Every key of every
    /// command gets here, so most are ruled out by their last byte.
    public static @Nullable String prefixIn(byte[] key) {
        int start = endWithoutTag(key) - WORD.length();
        if (start < 0
                || key.length > NAME_BYTES_MAX
                || !Arrays.equals(key, start, start + WORD.length(), WORD_BYTES, 0, WORD.length())) {
            return null;
        }
        String prefix = new String(key, 0, start, StandardCharsets.UTF_8);
        return prefix.indexOf(':') == prefix.length() - 1 ? prefix : null;
    }

    private static int endWithoutTag(byte[] key) {
        if (key.length == 0 || key[key.length - 1] != '}') {
            return key.length;
        }
        int open = key.length - 2;
        while (open > 0 && key[open] >= '0' && key[open] <= '9') {
            open--;
        }
        return open > 0 && key[open] == '{' ? open : 0;
    }
}
