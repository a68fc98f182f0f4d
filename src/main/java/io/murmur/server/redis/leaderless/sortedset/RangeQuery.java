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
    static RangeQuery parseZrange(Request request) {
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
                ? scoreQuery(request, options)
                : options.byMember ? lexQuery(request, options) : rankQuery(request, options);
    }

    /// Parses the arguments of `ZREVRANGE`.
    static RangeQuery byRankReversed(Request request) {
        return rankQuery(request, new Options(request, RANK_OPTIONS, true));
    }

    /// Parses the arguments of `ZRANGEBYSCORE` and `ZREVRANGEBYSCORE`.
    static RangeQuery byScore(Request request, boolean isReversed) {
        return scoreQuery(request, new Options(request, SCORE_OPTIONS, isReversed));
    }

    /// Parses the arguments of `ZRANGEBYLEX` and `ZREVRANGEBYLEX`.
    static RangeQuery byMember(Request request, boolean isReversed) {
        return lexQuery(request, new Options(request, MEMBER_OPTIONS, isReversed));
    }

    private static RangeQuery rankQuery(Request request, Options options) {
        return new RangeQuery(null, request.number(2), request.number(3), options);
    }

    private static RangeQuery scoreQuery(Request request, Options options) {
        return new RangeQuery(
                MemberRange.parseScoreRange(request, options.lowIndex(), options.highIndex()), 0, -1, options);
    }

    private static RangeQuery lexQuery(Request request, Options options) {
        return new RangeQuery(
                MemberRange.parseLexRange(request, options.lowIndex(), options.highIndex()), 0, -1, options);
    }

    /// Returns the members in the range, in the requested order.
    ///
    /// @param ordered all members of the set, in ascending order
    List<ScoredMember> select(List<ScoredMember> ordered) {
        List<ScoredMember> inRequestedOrder = options.isReversed ? ordered.reversed() : ordered;
        return range == null ? selectByRank(inRequestedOrder) : selectInRange(inRequestedOrder, range);
    }

    private List<ScoredMember> selectByRank(List<ScoredMember> inRequestedOrder) {
        long from = Math.max(0, start < 0 ? inRequestedOrder.size() + start : start);
        long to = Math.min(inRequestedOrder.size() - 1, stop < 0 ? inRequestedOrder.size() + stop : stop) + 1;
        return from >= to ? List.of() : inRequestedOrder.subList((int) from, (int) to);
    }

    private List<ScoredMember> selectInRange(List<ScoredMember> inRequestedOrder, MemberRange memberRange) {
        List<ScoredMember> selected = new ArrayList<>();
        long matchesSeen = 0;
        for (ScoredMember candidate : inRequestedOrder) {
            // As in Redis, a negative count means no limit, and a negative offset selects nothing.
            boolean isFull = options.count >= 0 && selected.size() >= options.count;
            if (options.offset >= 0 && !isFull && memberRange.includes(candidate) && matchesSeen++ >= options.offset) {
                selected.add(candidate);
            }
        }
        return selected;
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
            int index = 4;
            while (index < request.size()) {
                index += parseOption(request, index, allowedOptions);
            }
        }

        /// Parses the option at argument `index`, and returns the number of arguments that it takes up.
        private int parseOption(Request request, int index, List<String> allowedOptions) {
            String option = allowedOptions.stream()
                    .filter(allowed -> request.is(index, allowed))
                    .findFirst()
                    .orElse("");
            switch (option) {
                case "BYSCORE" -> byScore = true;
                case "BYLEX" -> byMember = true;
                case "REV" -> isReversed = true;
                case "WITHSCORES" -> withScores = true;
                case "LIMIT" -> {
                    if (index + 2 >= request.size()) {
                        throw Arguments.syntaxError();
                    }
                    isLimited = true;
                    offset = request.number(index + 1);
                    count = request.number(index + 2);
                    return 3;
                }
                default -> throw Arguments.syntaxError();
            }
            return 1;
        }

        boolean withScores() {
            return withScores;
        }

        private int lowIndex() {
            return isReversed ? 3 : 2;
        }

        private int highIndex() {
            return isReversed ? 2 : 3;
        }
    }
}
