package io.murmur.server.redis.leaderless.collection;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Arguments;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One call of `SRANDMEMBER`, `HRANDFIELD` or `ZRANDMEMBER` on a leaderless key. The arguments are `key [count
/// [WITHVALUES | WITHSCORES]]`.
///
/// - Without a count, the command returns one element.
/// - With a positive count, it returns that number of distinct elements, or all elements if there are fewer.
/// - With a negative count, it returns exactly `-count` elements, which may repeat.
///
/// @param isSingle whether the request has no count
/// @param count the requested count; 0 if `isSingle`
/// @param withValues whether the reply also contains the values or scores
public record RandomPick(boolean isSingle, int count, boolean withValues) {

    /// The limits on the elements and bytes of a reply to a negative count. Repeated elements could otherwise make
    /// the reply much larger than the collection.
    private static final int REPEATED_MAX = 10_000;
    private static final long REPEATED_BYTES_MAX = 8 << 20;

    /// Parses the arguments of the request.
    ///
    /// @param valuesOption the option that asks for values or scores; null if the command has no such option
    public static RandomPick parse(Request request, @Nullable String valuesOption) {
        if (request.size() == 2) {
            return new RandomPick(true, 0, false);
        }
        boolean withValues = request.size() == 4 && valuesOption != null && request.is(3, valuesOption);
        if (request.size() > 3 && !withValues) {
            throw Arguments.syntaxError();
        }
        return new RandomPick(false, request.number(2, -REPEATED_MAX, Integer.MAX_VALUE), withValues);
    }

    /// Picks random elements and returns them as a reply.
    ///
    /// @param valueToReply converts the value of an element to a reply
    public Reply reply(
            SortedMap<Value, Sibling> elements, Function<Sibling, Reply> valueToReply, RespVersion protocol) {
        List<Map.Entry<Value, Sibling>> candidates = new ArrayList<>(elements.entrySet());
        if (isSingle) {
            return candidates.isEmpty()
                    ? Replies.NULL
                    : Reply.bulk(pickOne(candidates).getKey().bytes());
        }
        List<Reply> replies = new ArrayList<>();
        for (Map.Entry<Value, Sibling> picked : count < 0 ? pickWithRepeats(candidates) : pickDistinct(candidates)) {
            replies.add(Reply.bulk(picked.getKey().bytes()));
            if (withValues) {
                replies.add(valueToReply.apply(picked.getValue()));
            }
        }
        return withValues ? ElementReplies.pairs(protocol, replies) : new Reply.Array(replies);
    }

    private static <T> T pickOne(List<T> candidates) {
        return candidates.get(ThreadLocalRandom.current().nextInt(candidates.size()));
    }

    private <T> List<T> pickDistinct(List<T> candidates) {
        int pickCount = Math.min(count, candidates.size());
        // A partial Fisher-Yates shuffle.
        for (int i = 0; i < pickCount; i++) {
            Collections.swap(candidates, i, ThreadLocalRandom.current().nextInt(i, candidates.size()));
        }
        return candidates.subList(0, pickCount);
    }

    private List<Map.Entry<Value, Sibling>> pickWithRepeats(List<Map.Entry<Value, Sibling>> candidates) {
        List<Map.Entry<Value, Sibling>> picked = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < -count && !candidates.isEmpty(); i++) {
            Map.Entry<Value, Sibling> entry = pickOne(candidates);
            Value value = entry.getValue().value();
            bytes += entry.getKey().length() + (long) (withValues && value != null ? value.length() : 0);
            if (bytes > REPEATED_BYTES_MAX) {
                throw new CommandError(
                        "the reply would be larger than " + REPEATED_BYTES_MAX + " bytes; ask for fewer elements");
            }
            picked.add(entry);
        }
        return picked;
    }
}
