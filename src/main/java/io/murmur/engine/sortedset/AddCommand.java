package io.murmur.engine.sortedset;

import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Parses and executes one `ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member...` or `ZINCRBY`.
public final class AddCommand {
    private enum Option {
        NX,
        XX,
        GT,
        LT,
        CH,
        INCR
    }

    private static final List<Option> OPTIONS = List.of(Option.values());

    private final EnumSet<Option> options = EnumSet.noneOf(Option.class);
    private final List<Scored> members = new ArrayList<>();

    private AddCommand(Request request, boolean isIncrement) {
        if (isIncrement) {
            options.add(Option.INCR);
        }
        int index = 2;
        while (index < request.size() && parseOption(request, index)) {
            index++;
        }
        validate(request.size() - index);
        for (; index < request.size(); index += 2) {
            members.add(new Scored(
                    Value.ofOwned(request.bytesAt(index + 1)),
                    Reals.parse(request.bytesAt(index), "value is not a valid float")));
        }
    }

    private boolean parseOption(Request request, int index) {
        for (Option option : OPTIONS) {
            if (request.is(index, option.name())) {
                options.add(option);
                return true;
            }
        }
        return false;
    }

    private boolean has(Option option) {
        return options.contains(option);
    }

    private void validate(int argumentCount) {
        if (argumentCount == 0 || argumentCount % 2 != 0) {
            throw Invocation.syntaxError();
        } else if (has(Option.NX) && has(Option.XX)) {
            throw new CommandError("XX and NX options at the same time are not compatible");
        } else if (has(Option.NX) ? has(Option.GT) || has(Option.LT) : has(Option.GT) && has(Option.LT)) {
            throw new CommandError("GT, LT, and/or NX options at the same time are not compatible");
        } else if (has(Option.INCR) && argumentCount > 2) {
            throw new CommandError("INCR option supports a single increment-element pair");
        }
    }

    public static Reply run(Invocation call, boolean isIncrement) {
        return new AddCommand(call.request(), isIncrement).addTo(Ranking.of(call.workspace(), call.key(1)));
    }

    private Reply addTo(Ranking set) {
        long sizeBefore = set.size();
        int changedCount = 0;
        Reply lastScoreReply = Replies.NULL;
        IntUnaryOperator order = HashedNames.orderOfChanges(
                set.elements(),
                members.size(),
                index -> members.get(index).member().bytes());
        for (int step = 0; step < members.size(); step++) {
            Scored entry = members.get(order.applyAsInt(step));
            Double oldScore = set.scoreOf(entry.member().bytes());
            double score = oldScore != null && has(Option.INCR) ? oldScore + entry.score() : entry.score();
            if (allows(oldScore, score)) {
                lastScoreReply = new Reply.Real(score);
                reportEffect(set.elements(), entry.member().bytes(), score);
                if (oldScore == null || oldScore != score) {
                    set.put(entry.member().bytes(), oldScore, score);
                    changedCount++;
                }
            }
        }
        if (changedCount > 0) {
            set.elements().save(has(Option.INCR) ? "zincr" : "zadd");
        }
        return has(Option.INCR)
                ? lastScoreReply
                : Reply.number(has(Option.CH) ? changedCount : set.size() - sizeBefore);
    }

    /// An increment to infinity counts as a new score, because no finite amount leads there.
    private void reportEffect(Elements set, byte[] member, double score) {
        if (has(Option.INCR) && Double.isFinite(score)) {
            set.effects().addToScore(set.key(), member, score);
        } else if (has(Option.GT) || has(Option.LT)) {
            set.effects().putScoreIf(set.key(), member, score, has(Option.GT));
        } else {
            set.effects().putScore(set.key(), member, score);
        }
    }

    /// Returns whether the options allow this score to be written.
    ///
    /// @param oldScore the current score of the member, or null if the member is new
    private boolean allows(@Nullable Double oldScore, double score) {
        if (oldScore == null || has(Option.NX)) {
            // A new member is added unless XX was given. With NX, an existing member is never changed.
            return oldScore == null && !has(Option.XX);
        }
        if (Double.isNaN(score)) {
            throw new CommandError("resulting score is not a number (NaN)");
        }
        return !(has(Option.GT) && score <= oldScore) && !(has(Option.LT) && score >= oldScore);
    }
}
