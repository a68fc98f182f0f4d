package io.murmur.server.redis.collection;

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

/// The visible elements of a collection at one time.
///
/// @param wallMillis the time that decides whether elements have expired
public record ShownElements(StoredObject object, KeyType type, long wallMillis) {

    /// For more elements than this it is faster to sort all of them first.
    private static final int FOUND_SINGLY_MAX = 4;

    /// All elements, sorted by name.
    public SortedMap<Value, Sibling> all() {
        return CollectionView.of(object, type, wallMillis);
    }

    /// An element; null if it does not exist.
    public @Nullable Sibling find(Value name) {
        return CollectionView.find(object, new Element(type, name), wallMillis);
    }

    /// Converts each element named by arguments 2 and following. `each` gets null for a missing one.
    public Reply each(Request request, Function<@Nullable Sibling, Reply> each) {
        List<Value> names = ElementAccess.namesFrom(request, 2);
        SortedMap<Value, Sibling> all = names.size() > FOUND_SINGLY_MAX ? all() : null;
        List<Reply> replies = new ArrayList<>(names.size());
        for (Value name : names) {
            replies.add(each.apply(all == null ? find(name) : all.get(name)));
        }
        return new Reply.Listing(replies);
    }
}
