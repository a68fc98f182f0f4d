package io.murmur.server.redis.leaderless.collection;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.Element;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Value;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The elements of a leaderless collection that clients see at a given time.
///
/// @param object the stored key, merged from the replicas that were read
/// @param wallMillis the time that decides whether elements have expired
public record VisibleElements(StoredObject object, KeyType type, long wallMillis) {

    /// The maximum number of elements that are looked up one by one. For more, it is faster to sort all elements
    /// first.
    private static final int SINGLE_LOOKUPS_MAX = 4;

    /// Returns all elements, sorted by name.
    public SortedMap<Value, Sibling> all() {
        return CollectionView.of(object, type, wallMillis);
    }

    /// Returns the element with this name, or null if it does not exist.
    public @Nullable Sibling find(Value name) {
        return CollectionView.find(object, new Element(type, name), wallMillis);
    }

    /// Returns a list with one reply for each element that is named from argument 2 on. The function receives null
    /// for an element that does not exist.
    public Reply replyPerName(Request request, Function<@Nullable Sibling, Reply> replyPerName) {
        return replyPerName(ElementAccess.namesFrom(request, 2), replyPerName);
    }

    Reply replyPerName(List<Value> names, Function<@Nullable Sibling, Reply> replyPerName) {
        SortedMap<Value, Sibling> all = names.size() > SINGLE_LOOKUPS_MAX ? all() : null;
        List<Reply> replies = new ArrayList<>(names.size());
        for (Value name : names) {
            replies.add(replyPerName.apply(all == null ? find(name) : all.get(name)));
        }
        return new Reply.Array(replies);
    }
}
