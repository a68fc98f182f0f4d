package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.resp.CommandError;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Arguments;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parsed arguments of a range command on a leaderless sorted set. The range is by rank, by score or by member,
/// in ascending or descending order.
///
/// @param range the range of scores or members; null for a range by rank
/// @param start the first rank; a negative rank counts from the end
/// @param stop the last rank; a negative rank counts from the end
record RangeQuery(@Nullable MemberRange range, long start, long stop, Options options) {

    private static final List<String> ZRANGE_OPTIONS = List.of("BYSCORE", "BYLEX", "REV", "LIMIT", "WITHSCORES");
    private static final List<String> RANK_OPTIONS = List.of("WITHSCORES");
    private static final List<String> SCORE_OPTIONS = List.of("LIMIT", "WITHSCORES");
    private static final List<String> MEMBER_OPTIONS = List.of("LIMIT");

    /// Parses the arguments of `ZRANGE`.
    static RangeQuery ofZrange(Request request) {
        Options options = new Options(request, ZRANGE_OPTIONS, false);
        if (options.byScore && options.byMember) {
            throw Arguments.syntaxError();
        }
        if (options.isLimited && !options.byScore && !options.byMember) {
            throw new CommandError("syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
        }
        if (options.withScores && options.byMember) {
            throw new CommandError("syntax error, WITHSCORES not supported in combination with BYLEX");
        }
        return options.byScore
                ? scores(request, options)
                : options.byMember ? members(request, options) : ranks(request, options);
    }

    /// Parses the arguments of `ZREVRANGE`.
    static RangeQuery byRankReversed(Request request) {
        return ranks(request, new Options(request, RANK_OPTIONS, true));
    }

    /// Parses the arguments of `ZRANGEBYSCORE` and `ZREVRANGEBYSCORE`.
    static RangeQuery byScore(Request request, boolean isReversed) {
        return scores(request, new Options(request, SCORE_OPTIONS, isReversed));
    }

    /// Parses the arguments of `ZRANGEBYLEX` and `ZREVRANGEBYLEX`.
    static RangeQuery byMember(Request request, boolean isReversed) {
        return members(request, new Options(request, MEMBER_OPTIONS, isReversed));
    }

    private static RangeQuery ranks(Request request, Options options) {
        return new RangeQuery(null, request.number(2), request.number(3), options);
    }

    private static RangeQuery scores(Request request, Options options) {
        return new RangeQuery(MemberRange.ofScores(request, options.lowAt(), options.highAt()), 0, -1, options);
    }

    private static RangeQuery members(Request request, Options options) {
        return new RangeQuery(MemberRange.ofMembers(request, options.lowAt(), options.highAt()), 0, -1, options);
    }

    /// Returns the members in the range, in the requested order.
    ///
    /// @param ordered all members of the set, in ascending order
    List<ScoredMember> select(List<ScoredMember> ordered) {
        List<ScoredMember> directed = options.isReversed ? ordered.reversed() : ordered;
        return range == null ? selectByRank(directed) : selectInRange(directed, range);
    }

    private List<ScoredMember> selectByRank(List<ScoredMember> directed) {
        long from = Math.max(0, start < 0 ? directed.size() + start : start);
        long to = Math.min(directed.size() - 1, stop < 0 ? directed.size() + stop : stop) + 1;
        return from >= to ? List.of() : directed.subList((int) from, (int) to);
    }

    private List<ScoredMember> selectInRange(List<ScoredMember> directed, MemberRange wanted) {
        List<ScoredMember> found = new ArrayList<>();
        long passed = 0;
        for (ScoredMember each : directed) {
            // As in Redis, a negative count means no limit, and a negative offset selects nothing.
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

        Options(Request request, List<String> allowedOptions, boolean isReversed) {
            this.isReversed = isReversed;
            int at = 4;
            while (at < request.size()) {
                at += read(request, at, allowedOptions);
            }
        }

        /// Parses the option at argument `at`, and returns the number of arguments that it takes up.
        private int read(Request request, int at, List<String> allowedOptions) {
            String word = allowedOptions.stream()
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
