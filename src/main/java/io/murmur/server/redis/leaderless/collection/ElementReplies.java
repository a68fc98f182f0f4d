package io.murmur.server.redis.leaderless.collection;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.RespVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the replies that the leaderless set, hash and sorted set commands have in common.
public final class ElementReplies {

    private static final Reply ONE = Reply.number(1);

    private ElementReplies() {}

    /// Returns 1 if the element exists, and 0 otherwise.
    static Reply exists(@Nullable Sibling element) {
        return element == null ? Replies.ZERO : ONE;
    }

    /// Returns the value of an element, or the null reply if the element does not exist.
    static Reply valueOf(@Nullable Sibling element) {
        Value value = element == null ? null : element.value();
        return value == null ? Replies.NULL : Reply.bulk(value.bytes());
    }

    /// Returns each name as a bulk string.
    static List<Reply> bulkStrings(Collection<Value> names) {
        List<Reply> replies = new ArrayList<>(names.size());
        names.forEach(name -> replies.add(Reply.bulk(name.bytes())));
        return replies;
    }

    /// Returns a list of names with their values. In RESP3 each pair is a nested array. In RESP2 the list is flat.
    ///
    /// @param flat names and values in alternating order
    public static Reply pairs(RespVersion protocol, List<Reply> flat) {
        if (protocol == RespVersion.RESP2) {
            return new Reply.Array(flat);
        }
        List<Reply> pairs = new ArrayList<>(flat.size() / 2);
        for (int i = 0; i < flat.size(); i += 2) {
            pairs.add(Reply.array(flat.get(i), flat.get(i + 1)));
        }
        return new Reply.Array(pairs);
    }
}
