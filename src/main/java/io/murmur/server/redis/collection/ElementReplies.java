package io.murmur.server.redis.collection;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replies for elements of several types.
public final class ElementReplies {

    private static final Reply ONE = Reply.number(1);

    private ElementReplies() {}

    /// 1 if the element exists, else 0.
    static Reply isThere(@Nullable Sibling element) {
        return element == null ? Replies.ZERO : ONE;
    }

    /// The value of an element; null if it does not exist.
    static Reply heldBy(@Nullable Sibling element) {
        Value value = element == null ? null : element.value();
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    /// Names as bytes.
    static List<Reply> bulks(Collection<Value> names) {
        List<Reply> replies = new ArrayList<>(names.size());
        names.forEach(name -> replies.add(Reply.bulk(name.bytes())));
        return replies;
    }

    /// Names with values: nested arrays in RESP3, a flat one in RESP2.
    ///
    /// @param flat name, value, name, value...
    public static Reply pairs(RespVersion protocol, List<Reply> flat) {
        if (protocol == RespVersion.RESP2) {
            return new Reply.Listing(flat);
        }
        List<Reply> pairs = new ArrayList<>(flat.size() / 2);
        for (int i = 0; i < flat.size(); i += 2) {
            pairs.add(Reply.listing(flat.get(i), flat.get(i + 1)));
        }
        return new Reply.Listing(pairs);
    }
}
