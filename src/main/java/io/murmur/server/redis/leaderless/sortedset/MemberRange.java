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
    static MemberRange ofScores(Request request, int lowAt, int highAt) {
        return new OfScores(ScoreBound.parse(request.at(lowAt)), ScoreBound.parse(request.at(highAt)));
    }

    /// Parses the bounds of a lexicographic range: `[a` (inclusive), `(a` (exclusive), `-` or `+`.
    static MemberRange ofMembers(Request request, int lowAt, int highAt) {
        return new OfMembers(LexBound.parse(request.at(lowAt)), LexBound.parse(request.at(highAt)));
    }

    /// A range of scores.
    record OfScores(ScoreBound low, ScoreBound high) implements MemberRange {

        @Override
        public boolean includes(ScoredMember candidate) {
            int fromLow = Double.compare(candidate.score(), low.score);
            int fromHigh = Double.compare(candidate.score(), high.score);
            return (low.isOpen ? fromLow > 0 : fromLow >= 0) && (high.isOpen ? fromHigh < 0 : fromHigh <= 0);
        }
    }

    /// One bound of a score range.
    ///
    /// @param isOpen whether the bound is exclusive
    record ScoreBound(double score, boolean isOpen) {

        static ScoreBound parse(byte[] text) {
            boolean isOpen = text.length > 0 && text[0] == '(';
            byte[] number = isOpen ? Arrays.copyOfRange(text, 1, text.length) : text;
            return new ScoreBound(Reals.parse(number, "min or max is not a float"), isOpen);
        }
    }

    /// A lexicographic range of members. It is useful only if all scores are equal.
    record OfMembers(LexBound low, LexBound high) implements MemberRange {

        @Override
        public boolean includes(ScoredMember candidate) {
            // Here the bound is compared with the member, so the signs are the reverse of those in a score range.
            int fromLow = low.compareTo(candidate.member());
            int fromHigh = high.compareTo(candidate.member());
            return (low.isOpen ? fromLow < 0 : fromLow <= 0) && (high.isOpen ? fromHigh > 0 : fromHigh >= 0);
        }
    }

    /// One bound of a lexicographic range.
    ///
    /// @param side negative if the bound is before all members, positive if it is after all members, and 0 if it is
    ///     at `member`
    /// @param isOpen whether the bound is exclusive
    record LexBound(int side, Value member, boolean isOpen) {

        static LexBound parse(byte[] text) {
            char kind = text.length == 0 ? ' ' : (char) text[0];
            if (text.length == 1 && (kind == '-' || kind == '+')) {
                return new LexBound(kind == '-' ? -1 : 1, Value.EMPTY, true);
            }
            if (kind != '[' && kind != '(') {
                throw new CommandError("min or max not valid string range item");
            }
            return new LexBound(0, Value.ofOwned(Arrays.copyOfRange(text, 1, text.length)), kind == '(');
        }

        int compareTo(Value other) {
            return side != 0 ? side : member.compareTo(other);
        }
    }
}
