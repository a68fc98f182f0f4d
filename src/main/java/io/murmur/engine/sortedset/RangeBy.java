package io.murmur.engine.sortedset;

import io.murmur.engine.collection.Ranks;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Request;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// The three ways to specify a range of a sorted set.
enum RangeBy {
    RANK,
    SCORE,
    /// A lexicographic range of members. It requires that the members are in lexicographic order when sorted by
    /// rank.
    LEX;

    /// Parses the two bounds that start at argument `index`, and returns a function that resolves them for a set.
    /// Parsing is a separate step, because an invalid bound must be reported before a wrong key type.
    ///
    /// @param isReversed whether the upper bound comes first
    Function<Ranking, Ranks> parse(Request request, int index, boolean isReversed) {
        if (this == RANK) {
            long first = request.number(index);
            long last = request.number(index + 1);
            return set -> {
                Ranks ranks = Ranks.between(first, last, set.size());
                return isReversed ? new Ranks(set.size() - ranks.to(), set.size() - ranks.from()) : ranks;
            };
        }
        byte[] min = request.bytesAt(isReversed ? index + 1 : index);
        byte[] max = request.bytesAt(isReversed ? index : index + 1);
        ToLongFunction<Ranking> from = this == SCORE ? byScore(min, false) : byMember(min, false);
        ToLongFunction<Ranking> to = this == SCORE ? byScore(max, true) : byMember(max, true);
        return set -> new Ranks(from.applyAsLong(set), to.applyAsLong(set));
    }

    private static ToLongFunction<Ranking> byScore(byte[] bound, boolean isUpper) {
        boolean isExclusive = bound.length > 0 && bound[0] == '(';
        byte[] number = Arrays.copyOfRange(bound, isExclusive ? 1 : 0, bound.length);
        double score = number.length == 0 ? 0 : Reals.parseLimit(number, "min or max is not a float");
        // Members with exactly this score lie before an exclusive lower bound, and before an inclusive upper bound.
        return set -> set.countBelow(score, isExclusive != isUpper);
    }

    private static ToLongFunction<Ranking> byMember(byte[] bound, boolean isUpper) {
        int prefix = bound.length == 0 ? 0 : bound[0];
        if (bound.length == 1 && (prefix == '-' || prefix == '+')) {
            return set -> prefix == '-' ? 0 : set.size();
        } else if (prefix != '(' && prefix != '[') {
            throw new CommandError("min or max not valid string range item");
        }
        // Appending a zero byte gives the smallest member that is greater than this one.
        byte[] member = Arrays.copyOfRange(bound, 1, bound.length + ((prefix == '(') != isUpper ? 1 : 0));
        return set -> set.countBefore(member);
    }
}
