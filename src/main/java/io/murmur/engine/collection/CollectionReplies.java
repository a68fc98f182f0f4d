package io.murmur.engine.collection;

import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds the reply formats that the commands of several collection types share.
public final class CollectionReplies {
    private CollectionReplies() {}

    public static Reply bulkOrNull(byte @Nullable [] bytes) {
        return bytes == null ? Replies.NULL : Reply.bulk(bytes);
    }

    /// Returns all elements as an array if the client gave a count in argument 2. Otherwise returns the only
    /// element, or nil.
    public static Reply singleOrArray(Invocation call, List<Reply> found) {
        return call.request().size() > 2 ? new Reply.Array(found) : found.isEmpty() ? Replies.NULL : found.getFirst();
    }

    /// Builds a reply from a list in which each member is followed by its value or score.
    ///
    /// @param isNested whether each pair becomes an array of its own, as in RESP3
    public static Reply pairs(List<Reply> flat, boolean isNested) {
        if (!isNested) {
            return new Reply.Array(flat);
        }
        List<Reply> pairs = new ArrayList<>(flat.size() / 2);
        for (int i = 0; i < flat.size(); i += 2) {
            pairs.add(Reply.array(flat.get(i), flat.get(i + 1)));
        }
        return new Reply.Array(pairs);
    }

    /// Builds an array with one reply for each argument after the key.
    public static Reply replyPerArgument(Invocation call, Function<byte[], Reply> replyFor) {
        List<Reply> replies = new ArrayList<>();
        for (int i = 2; i < call.request().size(); i++) {
            replies.add(replyFor.apply(call.request().bytesAt(i)));
            call.workspace().reserveMemory(Replies.estimateBytes(replies.getLast()));
        }
        return new Reply.Array(replies);
    }

    /// Applies `change` to each member after the key, saves the collection, and replies with the number of members
    /// that were added or removed.
    public static Reply applyAndCount(Invocation call, Elements elements, Predicate<byte[]> change) {
        Request request = call.request();
        int members = request.size() - 2;
        IntUnaryOperator order = HashedNames.orderOfChanges(elements, members, index -> request.bytesAt(2 + index));
        int count = 0;
        for (int step = 0; step < members; step++) {
            count += change.test(request.bytesAt(2 + order.applyAsInt(step))) ? 1 : 0;
        }
        if (count > 0) {
            elements.save(call.name());
        }
        return Reply.number(count);
    }
}
