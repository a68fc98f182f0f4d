package io.murmur.engine.sortedset;

import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Command;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.resp.CommandError;
import io.murmur.resp.NameTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Implements the commands that read, store, count and remove ranges of sorted sets. An instance holds the options of
/// one command.
final class RangeCommands {
    private @Nullable RangeBy rangeKind;
    private boolean isReversed;
    private boolean withScores;
    private long offset;
    private long limit = -1;

    /// @param rangeKind the kind of range, or null if the options of the command select the kind and the direction
    private RangeCommands(@Nullable RangeBy rangeKind, boolean isReversed) {
        this.rangeKind = rangeKind;
        this.isReversed = isReversed;
    }

    static void addTo(NameTable<Command> commands) {
        commands.put("ZRANGE", call -> new RangeCommands(null, false).replyWithRange(call));
        commands.put("ZREVRANGE", call -> new RangeCommands(RangeBy.RANK, true).replyWithRange(call));
        commands.put("ZRANGEBYSCORE", call -> new RangeCommands(RangeBy.SCORE, false).replyWithRange(call));
        commands.put("ZREVRANGEBYSCORE", call -> new RangeCommands(RangeBy.SCORE, true).replyWithRange(call));
        commands.put("ZRANGEBYLEX", call -> new RangeCommands(RangeBy.LEX, false).replyWithRange(call));
        commands.put("ZREVRANGEBYLEX", call -> new RangeCommands(RangeBy.LEX, true).replyWithRange(call));
        commands.put(
                "ZRANGESTORE",
                call -> Ranking.store(
                        call.workspace(), call.key(1), new RangeCommands(null, false).find(call, 2), "zrangestore"));
        commands.put("ZCOUNT", call -> count(call, RangeBy.SCORE));
        commands.put("ZLEXCOUNT", call -> count(call, RangeBy.LEX));
        commands.put("ZREMRANGEBYRANK", call -> remove(call, RangeBy.RANK));
        commands.put("ZREMRANGEBYSCORE", call -> remove(call, RangeBy.SCORE));
        commands.put("ZREMRANGEBYLEX", call -> remove(call, RangeBy.LEX));
    }

    private static Reply count(Invocation call, RangeBy rangeKind) {
        return Reply.number(rangeKind
                .parse(call.request(), 2, false)
                .apply(SortedSetCommands.set(call))
                .count());
    }

    private static Reply remove(Invocation call, RangeBy rangeKind) {
        Function<Ranking, Ranks> range = rangeKind.parse(call.request(), 2, false);
        Ranking set = SortedSetCommands.set(call);
        Ranks ranks = range.apply(set);
        if (ranks.count() > 0) {
            set.remove(ranks);
            set.elements().save(call.name());
        }
        return Reply.number(ranks.count());
    }

    private Reply replyWithRange(Invocation call) {
        List<Scored> found = find(call, 1);
        return Scored.replies(call, found, withScores);
    }

    private List<Scored> find(Invocation call, int keyIndex) {
        parseOptions(call.request(), keyIndex);
        RangeBy effectiveKind = rangeKind == null ? RangeBy.RANK : rangeKind;
        if (limit != -1 && effectiveKind == RangeBy.RANK) {
            throw new CommandError("syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        } else if (withScores && effectiveKind == RangeBy.LEX) {
            throw new CommandError("syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        Function<Ranking, Ranks> range = effectiveKind.parse(call.request(), keyIndex + 1, isReversed);
        Ranking set = Ranking.of(call.workspace(), call.key(keyIndex));
        Ranks ranks = range.apply(set);
        List<Scored> found = set.slice(effectiveKind == RangeBy.RANK ? ranks : applyLimit(ranks));
        return isReversed ? found.reversed() : found;
    }

    private Ranks applyLimit(Ranks fullRange) {
        // As in Redis, a negative offset selects nothing, and a negative limit selects everything.
        long skipped = offset < 0 ? fullRange.count() : Math.min(offset, fullRange.count());
        long count = Math.min(fullRange.count() - skipped, limit < 0 ? Long.MAX_VALUE : limit);
        long from = isReversed ? fullRange.to() - skipped - count : fullRange.from() + skipped;
        return new Ranks(from, from + count);
    }

    private void parseOptions(Request request, int keyIndex) {
        boolean acceptsRev = rangeKind == null;
        for (int i = keyIndex + 3; i < request.size(); i++) {
            // The key is argument 2 only for ZRANGESTORE, which does not accept WITHSCORES.
            if (keyIndex == 1 && request.is(i, "WITHSCORES")) {
                withScores = true;
            } else if (request.is(i, "LIMIT") && i + 2 < request.size()) {
                offset = request.number(++i);
                limit = request.number(++i);
            } else if (acceptsRev && !isReversed && request.is(i, "REV")) {
                isReversed = true;
            } else if (rangeKind == null && request.is(i, "BYLEX")) {
                rangeKind = RangeBy.LEX;
            } else if (rangeKind == null && request.is(i, "BYSCORE")) {
                rangeKind = RangeBy.SCORE;
            } else {
                throw Invocation.syntaxError();
            }
        }
    }
}
