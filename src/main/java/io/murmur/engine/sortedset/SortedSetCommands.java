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
        commands.put("ZSCORE", call -> score(set(call), call.request().at(2)));
        commands.put("ZMSCORE", SortedSetCommands::scores);
        commands.put("ZRANK", call -> rank(call, false));
        commands.put("ZREVRANK", call -> rank(call, true));
        commands.put("ZPOPMIN", call -> pop(call, true));
        commands.put("ZPOPMAX", call -> pop(call, false));
        commands.put("BZPOPMIN", call -> waitForOne(call, true));
        commands.put("BZPOPMAX", call -> waitForOne(call, false));
        commands.put("ZMPOP", call -> popMany(call, false));
        commands.put("BZMPOP", call -> popMany(call, true));
        commands.put("ZRANDMEMBER", SortedSetCommands::draw);
        commands.put("ZSCAN", call -> HashedNames.scan(call, CollectionType.SORTED_SET, SortedSetCommands::page));
        RangeCommands.addTo(commands);
        Combination.addTo(commands);
    }

    static Ranking set(Invocation call) {
        return Ranking.of(call.keys(), call.key(1));
    }

    private static Reply remove(Invocation call) {
        Ranking set = set(call);
        return CollectionReplies.changed(call, set.elements(), set::remove);
    }

    private static Reply score(Ranking set, byte[] member) {
        Double score = set.scoreOf(member);
        return score == null ? Replies.NULL : new Reply.Real(score);
    }

    private static Reply scores(Invocation call) {
        Ranking set = set(call);
        return CollectionReplies.forEach(call, member -> score(set, member));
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
        Double score = set.scoreOf(request.at(2));
        if (score == null) {
            return withScore ? Replies.NULL_ARRAY : Replies.NULL;
        }
        long rank = set.rankOf(score, request.at(2));
        Reply rankReply = Reply.number(isReversed ? set.size() - 1 - rank : rank);
        return withScore ? Reply.array(rankReply, new Reply.Real(score)) : rankReply;
    }

    /// Pops members, and returns a list in which each member is followed by its score.
    private static List<Reply> take(Elements elements, boolean isLowest, long count) {
        Ranking set = new Ranking(elements);
        Ranks ranks = Ranks.atEnd(isLowest, count, set.size());
        List<Scored> taken = set.slice(ranks);
        if (!taken.isEmpty()) {
            set.remove(ranks);
            elements.save(isLowest ? "zpopmin" : "zpopmax");
        }
        return Scored.flat(isLowest ? taken : taken.reversed(), true);
    }

    private static Reply pop(Invocation call, boolean isLowest) {
        int size = call.request().size();
        if (size > 3) {
            throw Invocation.syntaxError();
        }
        long count = size == 3 ? call.count(2) : 1;
        return CollectionReplies.pairs(
                take(set(call).elements(), isLowest, count),
                // RESP3 nests the pairs only if the client gave a count.
                size == 3 && call.client().isResp3());
    }

    private static Reply waitForOne(Invocation call, boolean isLowest) {
        return POPPING.waitForOne(call, set -> {
            List<Reply> taken = take(set, isLowest, 1);
            return Reply.array(Reply.bulk(set.key().name()), taken.getFirst(), taken.getLast());
        });
    }

    private static Reply popMany(Invocation call, boolean waits) {
        return POPPING.many(
                call, waits, (set, isLowest, count) -> CollectionReplies.pairs(take(set, isLowest, count), true));
    }

    private static Reply draw(Invocation call) {
        long count = RandomElements.countOf(call.request(), "WITHSCORES");
        Ranking set = set(call);
        List<Scored> drawn = RandomElements.draw(
                        set.elements(), set.size(), count, call.keys().random())
                .stream()
                .map(Ranking::scored)
                .toList();
        return call.request().size() > 3
                ? Scored.shown(call, drawn, true)
                : CollectionReplies.oneOrAll(call, Scored.flat(drawn, false));
    }

    /// Converts one page of `ZSCAN` to replies. `ZSCAN` returns scores as strings, even in RESP3.
    private static List<Reply> page(List<Element> elements) {
        return elements.stream()
                .map(Ranking::scored)
                .sorted(Scored.ORDER)
                .flatMap(one ->
                        Stream.of(Reply.bulk(one.member().bytes()), Reply.bulk(new Reply.Real(one.score()).text())))
                .toList();
    }
}
