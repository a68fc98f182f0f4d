package io.murmur.server.redis.sortedset;

import io.murmur.bytes.MalformedBytes;
import io.murmur.machine.Value;
import io.murmur.resp.Reals;
import io.murmur.resp.Request;
import java.util.Arrays;

/// A range of members by score or by name.
sealed interface RankedRange {

    /// Whether `ranked` is in the range.
    boolean includes(Ranked ranked);

    /// Parses bounds of scores: `1.5` (inclusive), `(1.5` (exclusive), `-inf`, `+inf`.
    static RankedRange ofScores(Request request, int lowAt, int highAt) {
        return new OfScores(Bound.parse(request.at(lowAt)), Bound.parse(request.at(highAt)));
    }

    /// Parses bounds of members: `[a` (inclusive), `(a` (exclusive), `-`, `+`.
    static RankedRange ofMembers(Request request, int lowAt, int highAt) {
        return new OfMembers(Edge.parse(request.at(lowAt)), Edge.parse(request.at(highAt)));
    }

    /// A range of scores.
    record OfScores(Bound low, Bound high) implements RankedRange {

        @Override
        public boolean includes(Ranked ranked) {
            int fromLow = Double.compare(ranked.score(), low.score);
            int fromHigh = Double.compare(ranked.score(), high.score);
            return (low.isOpen ? fromLow > 0 : fromLow >= 0) && (high.isOpen ? fromHigh < 0 : fromHigh <= 0);
        }
    }

    /// A bound of a range of scores.
    ///
    /// @param isOpen whether it is exclusive
    record Bound(double score, boolean isOpen) {

        static Bound parse(byte[] text) {
            boolean isOpen = text.length > 0 && text[0] == '(';
            byte[] number = isOpen ? Arrays.copyOfRange(text, 1, text.length) : text;
            return new Bound(Reals.parse(number, "min or max is not a float"), isOpen);
        }
    }

    /// A range of members by their bytes. Useful only if all scores are equal.
    record OfMembers(Edge low, Edge high) implements RankedRange {

        @Override
        public boolean includes(Ranked ranked) {
            int fromLow = low.compareTo(ranked.member());
            int fromHigh = high.compareTo(ranked.member());
            return (low.isOpen ? fromLow < 0 : fromLow <= 0) && (high.isOpen ? fromHigh > 0 : fromHigh >= 0);
        }
    }

    /// A bound of a range of members.
    ///
    /// @param side negative: before all members; positive: after all members; 0: at `member`
    /// @param isOpen whether it is exclusive
    record Edge(int side, Value member, boolean isOpen) {

        static Edge parse(byte[] text) {
            char kind = text.length == 0 ? ' ' : (char) text[0];
            if (text.length == 1 && (kind == '-' || kind == '+')) {
                return new Edge(kind == '-' ? -1 : 1, Value.EMPTY, true);
            }
            if (kind != '[' && kind != '(') {
                throw new MalformedBytes("min or max not valid string range item");
            }
            return new Edge(0, Value.ofOwned(Arrays.copyOfRange(text, 1, text.length)), kind == '(');
        }

        int compareTo(Value other) {
            return side != 0 ? side : member.compareTo(other);
        }
    }
}
