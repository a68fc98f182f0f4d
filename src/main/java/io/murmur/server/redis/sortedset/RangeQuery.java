package io.murmur.server.redis.sortedset;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.server.redis.data.Arguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parsed arguments of a range command on a leaderless sorted set. The range is by rank, by score or by member,
/// in ascending or descending order.
///
/// @param range the range of scores or members; null for a range by rank
/// @param start the first rank; a negative rank counts from the end
/// @param stop the last rank; a negative rank counts from the end
record RangeQuery(@Nullable RankedRange range, long start, long stop, Options options) {

    private static final List<String> OF_ANY = List.of("BYSCORE", "BYLEX", "REV", "LIMIT", "WITHSCORES");
    private static final List<String> BY_PLACE = List.of("WITHSCORES");
    private static final List<String> BY_SCORE = List.of("LIMIT", "WITHSCORES");
    private static final List<String> BY_MEMBER = List.of("LIMIT");

    /// Parses the arguments of `ZRANGE`.
    static RangeQuery ofAny(Request request) {
        Options options = new Options(request, OF_ANY, false);
        if (options.byScore && options.byMember) {
            throw Arguments.syntaxError();
        }
        if (options.isLimited && !options.byScore && !options.byMember) {
            throw new CommandError(
                    "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (options.withScores && options.byMember) {
            throw new CommandError("syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        return options.byScore
                ? scores(request, options)
                : options.byMember ? members(request, options) : places(request, options);
    }

    /// Parses the arguments of `ZREVRANGE`.
    static RangeQuery byPlaceReversed(Request request) {
        return places(request, new Options(request, BY_PLACE, true));
    }

    /// Parses the arguments of `ZRANGEBYSCORE` and `ZREVRANGEBYSCORE`.
    static RangeQuery byScore(Request request, boolean isReversed) {
        return scores(request, new Options(request, BY_SCORE, isReversed));
    }

    /// Parses the arguments of `ZRANGEBYLEX` and `ZREVRANGEBYLEX`.
    static RangeQuery byMember(Request request, boolean isReversed) {
        return members(request, new Options(request, BY_MEMBER, isReversed));
    }

    private static RangeQuery places(Request request, Options options) {
        return new RangeQuery(null, request.number(2), request.number(3), options);
    }

    private static RangeQuery scores(Request request, Options options) {
        return new RangeQuery(RankedRange.ofScores(request, options.lowAt(), options.highAt()), 0, -1, options);
    }

    private static RangeQuery members(Request request, Options options) {
        return new RangeQuery(RankedRange.ofMembers(request, options.lowAt(), options.highAt()), 0, -1, options);
    }

    /// Returns the members in the range, in the requested order.
    ///
    /// @param ordered all members of the set, in ascending order
    List<Ranked> of(List<Ranked> ordered) {
        List<Ranked> directed = options.isReversed ? ordered.reversed() : ordered;
        return range == null ? between(directed) : limited(directed, range);
    }

    private List<Ranked> between(List<Ranked> directed) {
        long from = Math.max(0, start < 0 ? directed.size() + start : start);
        long to = Math.min(directed.size() - 1, stop < 0 ? directed.size() + stop : stop) + 1;
        return from >= to ? List.of() : directed.subList((int) from, (int) to);
    }

    private List<Ranked> limited(List<Ranked> directed, RankedRange wanted) {
        List<Ranked> found = new ArrayList<>();
        long passed = 0;
        for (Ranked each : directed) {
            boolean isFull = options.count >= 0 && found.size() >= options.count;
            if (options.offset >= 0 && !isFull && wanted.includes(each) && passed++ >= options.offset) {
                found.add(each);
            }
        }
        return found;
    }

    /// The options that follow the two bounds. In a reversed range of scores or members, the upper bound comes first.
    static final class Options {

        private boolean byScore;
        private boolean byMember;
        private boolean isReversed;
        private boolean withScores;
        private boolean isLimited;
        private long offset;
        private long count = -1;

        Options(Request request, List<String> words, boolean isReversed) {
            this.isReversed = isReversed;
            int at = 4;
            while (at < request.size()) {
                at += read(request, at, words);
            }
        }

        /// Parses the option at argument `at`, and returns the number of arguments that it takes up.
        private int read(Request request, int at, List<String> words) {
            String word = words.stream()
                    .filter(known -> request.is(at, known))
                    .findFirst()
                    .orElse("");
            switch (word) {
                case "BYSCORE" -> byScore = true;
                case "BYLEX" -> byMember = true;
                case "REV" -> isReversed = true;
                case "WITHSCORES" -> withScores = true;
                case "LIMIT" -> {
                    if (at + 2 >= request.size()) {
                        throw Arguments.syntaxError();
                    }
                    isLimited = true;
                    offset = request.number(at + 1);
                    count = request.number(at + 2);
                    return 3;
                }
                default -> throw Arguments.syntaxError();
            }
            return 1;
        }

        boolean withScores() {
            return withScores;
        }

        private int lowAt() {
            return isReversed ? 3 : 2;
        }

        private int highAt() {
            return isReversed ? 2 : 3;
        }
    }
}
