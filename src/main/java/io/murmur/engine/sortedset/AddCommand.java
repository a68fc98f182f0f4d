package io.murmur.engine.sortedset;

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

    private final EnumSet<Option> options = EnumSet.noneOf(Option.class);
    private final List<Scored> members = new ArrayList<>();

    private AddCommand(Request request, boolean increments) {
        if (increments) {
            options.add(Option.INCR);
        }
        int at = 2;
        while (at < request.size() && parseOption(request, at)) {
            at++;
        }
        check(request.size() - at);
        for (; at < request.size(); at += 2) {
            members.add(new Scored(
                    Value.ofOwned(request.at(at + 1)), Reals.parse(request.at(at), "value is not a valid float")));
        }
    }

    private boolean parseOption(Request request, int at) {
        for (Option option : Option.values()) {
            if (request.is(at, option.name())) {
                options.add(option);
                return true;
            }
        }
        return false;
    }

    private boolean has(Option option) {
        return options.contains(option);
    }

    private void check(int arguments) {
        if (arguments == 0 || arguments % 2 != 0) {
            throw Invocation.syntaxError();
        } else if (has(Option.NX) && has(Option.XX)) {
            throw new CommandError("XX and NX options at the same time are not compatible");
        } else if (has(Option.NX) ? has(Option.GT) || has(Option.LT) : has(Option.GT) && has(Option.LT)) {
            throw new CommandError("GT, LT, and/or NX options at the same time are not compatible");
        } else if (has(Option.INCR) && arguments > 2) {
            throw new CommandError("INCR option supports a single increment-element pair");
        }
    }

    public static Reply run(Invocation call, boolean increments) {
        return new AddCommand(call.request(), increments).addTo(Ranking.of(call.keys(), call.key(1)));
    }

    private Reply addTo(Ranking set) {
        long sizeBefore = set.size();
        int changed = 0;
        Reply last = Replies.NULL;
        for (Scored entry : members) {
            Double before = set.scoreOf(entry.member().bytes());
            double score = before != null && has(Option.INCR) ? before + entry.score() : entry.score();
            if (allows(before, score)) {
                last = new Reply.Real(score);
                if (before == null || before != score) {
                    set.put(entry.member().bytes(), score);
                    changed++;
                }
            }
        }
        if (changed > 0) {
            set.elements().save(has(Option.INCR) ? "zincr" : "zadd");
        }
        return has(Option.INCR) ? last : Reply.number(has(Option.CH) ? changed : set.size() - sizeBefore);
    }

    /// Returns whether the options allow this score to be written.
    ///
    /// @param before the current score of the member, or null if the member is new
    private boolean allows(@Nullable Double before, double score) {
        if (before == null || has(Option.NX)) {
            // A new member is added unless XX was given. With NX, an existing member is never changed.
            return before == null && !has(Option.XX);
        }
        if (Double.isNaN(score)) {
            throw new CommandError("resulting score is not a number (NaN)");
        }
        return !(has(Option.GT) && score <= before) && !(has(Option.LT) && score >= before);
    }
}
