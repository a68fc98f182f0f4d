package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import io.murmur.resp.Reals;
import io.murmur.resp.Request;
import java.util.Arrays;

/// A range of the members of a leaderless sorted set, by score or in lexicographic order.
sealed interface MemberRange {

    /// Returns whether a member is in the range.
    boolean includes(ScoredMember candidate);

    /// Parses the bounds of a score range: `1.5` (inclusive), `(1.5` (exclusive), `-inf` or `+inf`.
    static MemberRange parseScoreRange(Request request, int lowIndex, int highIndex) {
        return new ScoreRange(
                ScoreBound.parse(request.bytesAt(lowIndex)), ScoreBound.parse(request.bytesAt(highIndex)));
    }

    /// Parses the bounds of a lexicographic range: `[a` (inclusive), `(a` (exclusive), `-` or `+`.
    static MemberRange parseLexRange(Request request, int lowIndex, int highIndex) {
        return new LexRange(LexBound.parse(request.bytesAt(lowIndex)), LexBound.parse(request.bytesAt(highIndex)));
    }

    /// A range of scores.
    record ScoreRange(ScoreBound low, ScoreBound high) implements MemberRange {

        @Override
        public boolean includes(ScoredMember candidate) {
            int lowComparison = Double.compare(candidate.score(), low.score);
            int highComparison = Double.compare(candidate.score(), high.score);
            return (low.isExclusive ? lowComparison > 0 : lowComparison >= 0)
                    && (high.isExclusive ? highComparison < 0 : highComparison <= 0);
        }
    }

    /// One bound of a score range.
    ///
    /// @param isExclusive whether the bound is exclusive
    record ScoreBound(double score, boolean isExclusive) {

        static ScoreBound parse(byte[] text) {
            boolean isExclusive = text.length > 0 && text[0] == '(';
            byte[] number = isExclusive ? Arrays.copyOfRange(text, 1, text.length) : text;
            return new ScoreBound(Reals.parseLimit(number, "min or max is not a float"), isExclusive);
        }
    }

    /// A lexicographic range of members. It is useful only if all scores are equal.
    record LexRange(LexBound low, LexBound high) implements MemberRange {

        @Override
        public boolean includes(ScoredMember candidate) {
            // Here the bound is compared with the member, so the signs are the reverse of those in a score range.
            int lowComparison = low.compareTo(candidate.member());
            int highComparison = high.compareTo(candidate.member());
            return (low.isExclusive ? lowComparison < 0 : lowComparison <= 0)
                    && (high.isExclusive ? highComparison > 0 : highComparison >= 0);
        }
    }

    /// One bound of a lexicographic range.
    ///
    /// @param side negative if the bound is before all members, positive if it is after all members, and 0 if it is
    ///     at `member`
    /// @param isExclusive whether the bound is exclusive
    record LexBound(int side, Value member, boolean isExclusive) {

        static LexBound parse(byte[] text) {
            char prefix = text.length == 0 ? ' ' : (char) text[0];
            if (text.length == 1 && (prefix == '-' || prefix == '+')) {
                return new LexBound(prefix == '-' ? -1 : 1, Value.EMPTY, true);
            }
            if (prefix != '[' && prefix != '(') {
                throw new CommandError("min or max not valid string range item");
            }
            return new LexBound(0, Value.ofOwned(Arrays.copyOfRange(text, 1, text.length)), prefix == '(');
        }

        int compareTo(Value other) {
            return side != 0 ? side : member.compareTo(other);
        }
    }
}
