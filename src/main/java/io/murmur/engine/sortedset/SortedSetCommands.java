package io.murmur.engine.sortedset;

import io.murmur.engine.collection.CollectionReplies;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.collection.Popping;
import io.murmur.engine.collection.RandomElements;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.NameTable;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.stream.Stream;

/// Registers the sorted set commands, and implements those that access single members or pop from the ends.
public final class SortedSetCommands {
    private static final Popping POPPING = new Popping(CollectionType.SORTED_SET, "MIN", "MAX");

    private SortedSetCommands() {}

    public static void addTo(NameTable<Command> commands) {
        commands.put("ZADD", call -> AddCommand.run(call, false));
        commands.put("ZINCRBY", call -> AddCommand.run(call, true));
        commands.put("ZREM", SortedSetCommands::remove);
        commands.put("ZCARD", call -> Reply.number(set(call).size()));
        commands.put("ZSCORE", call -> score(set(call), call.request().bytesAt(2)));
        commands.put("ZMSCORE", SortedSetCommands::scores);
        commands.put("ZRANK", call -> rank(call, false));
        commands.put("ZREVRANK", call -> rank(call, true));
        commands.put("ZPOPMIN", call -> pop(call, true));
        commands.put("ZPOPMAX", call -> pop(call, false));
        commands.put("BZPOPMIN", call -> popBlocking(call, true));
        commands.put("BZPOPMAX", call -> popBlocking(call, false));
        commands.put("ZMPOP", call -> popMany(call, false));
        commands.put("BZMPOP", call -> popMany(call, true));
        commands.put("ZRANDMEMBER", SortedSetCommands::randomMembers);
        commands.put(
                "ZSCAN",
                call -> HashedNames.scan(call, CollectionType.SORTED_SET, SortedSetCommands::scanPageToReplies));
        RangeCommands.addTo(commands);
        Combination.addTo(commands);
    }

    static Ranking set(Invocation call) {
        return Ranking.of(call.workspace(), call.key(1));
    }

    private static Reply remove(Invocation call) {
        Ranking set = set(call);
        return CollectionReplies.applyAndCount(call, set.elements(), set::remove);
    }

    private static Reply score(Ranking set, byte[] member) {
        Double score = set.scoreOf(member);
        return score == null ? Replies.NULL : new Reply.Real(score);
    }

    private static Reply scores(Invocation call) {
        Ranking set = set(call);
        return CollectionReplies.replyPerArgument(call, member -> score(set, member));
    }

    private static Reply rank(Invocation call, boolean isReversed) {
        Request request = call.request();
        boolean withScore = request.size() == 4;
        if (request.size() > 4) {
            throw call.arityError();
        } else if (withScore && !request.is(3, "WITHSCORE")) {
            throw Invocation.syntaxError();
        }
        Ranking set = set(call);
        Double score = set.scoreOf(request.bytesAt(2));
        if (score == null) {
            return withScore ? Replies.NULL_ARRAY : Replies.NULL;
        }
        long rank = set.rankOf(score, request.bytesAt(2));
        Reply rankReply = Reply.number(isReversed ? set.size() - 1 - rank : rank);
        return withScore ? Reply.array(rankReply, new Reply.Real(score)) : rankReply;
    }

    /// Pops members, and returns a list in which each member is followed by its score.
    private static List<Reply> removeFromEnd(Elements elements, boolean isLowest, long count) {
        Ranking set = new Ranking(elements);
        Ranks ranks = Ranks.atEnd(isLowest, count, set.size());
        List<Scored> popped = set.slice(ranks);
        if (!popped.isEmpty()) {
            set.remove(ranks);
            elements.save(isLowest ? "zpopmin" : "zpopmax");
        }
        return Scored.toFlatReplies(isLowest ? popped : popped.reversed(), true);
    }

    private static Reply pop(Invocation call, boolean isLowest) {
        int argumentCount = call.request().size();
        if (argumentCount > 3) {
            throw Invocation.syntaxError();
        }
        long count = argumentCount == 3 ? call.parseCount(2) : 1;
        return CollectionReplies.pairs(
                removeFromEnd(set(call).elements(), isLowest, count),
                // RESP3 nests the pairs only if the client gave a count.
                argumentCount == 3 && call.client().isResp3());
    }

    private static Reply popBlocking(Invocation call, boolean isLowest) {
        return POPPING.popOneBlocking(call, set -> {
            List<Reply> popped = removeFromEnd(set, isLowest, 1);
            return Reply.array(Reply.bulk(set.key().name()), popped.getFirst(), popped.getLast());
        });
    }

    private static Reply popMany(Invocation call, boolean isBlocking) {
        return POPPING.popMany(
                call,
                isBlocking,
                (set, isLowest, count) -> CollectionReplies.pairs(removeFromEnd(set, isLowest, count), true));
    }

    private static Reply randomMembers(Invocation call) {
        long count = RandomElements.parseCount(call.request(), "WITHSCORES");
        Ranking set = set(call);
        List<Scored> drawn = RandomElements.draw(
                        set.elements(), set.size(), count, call.workspace().random())
                .stream()
                .map(Ranking::decode)
                .toList();
        return call.request().size() > 3
                ? Scored.replies(call, drawn, true)
                : CollectionReplies.singleOrArray(call, Scored.toFlatReplies(drawn, false));
    }

    /// Converts one page of `ZSCAN` to replies. `ZSCAN` returns scores as strings, even in RESP3.
    private static List<Reply> scanPageToReplies(List<Element> elements) {
        return elements.stream()
                .map(Ranking::decode)
                .sorted(Scored.ORDER)
                .flatMap(entry ->
                        Stream.of(Reply.bulk(entry.member().bytes()), Reply.bulk(new Reply.Real(entry.score()).text())))
                .toList();
    }
}
