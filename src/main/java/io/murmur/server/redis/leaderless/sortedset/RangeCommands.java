package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.leaderless.collection.ElementAccess;
import java.util.Collections;
import java.util.List;

/// Implements the range and rank commands of sorted sets, such as `ZRANGE`, `ZCOUNT` and `ZRANK`, for leaderless
/// (`active` and `passive`) keys. Each command reads the whole set and sorts it.
final class RangeCommands {

    private final ElementAccess sortedSets;

    RangeCommands(ElementAccess sortedSets) {
        this.sortedSets = sortedSets;
    }

    void zrange(Call call) {
        range(call, RangeQuery.parseZrange(call.request()));
    }

    void byRankReversed(Call call) {
        range(call, RangeQuery.byRankReversed(call.request()));
    }

    void byScore(Call call) {
        range(call, RangeQuery.byScore(call.request(), false));
    }

    void byScoreReversed(Call call) {
        range(call, RangeQuery.byScore(call.request(), true));
    }

    void byMember(Call call) {
        range(call, RangeQuery.byMember(call.request(), false));
    }

    void byMemberReversed(Call call) {
        range(call, RangeQuery.byMember(call.request(), true));
    }

    private void range(Call call, RangeQuery query) {
        boolean withScores = query.options().withScores();
        RespVersion protocol = call.session().protocol();
        sortedSets.read(
                call,
                elements ->
                        ScoredMember.reply(query.select(ScoredMember.sortedMembers(elements)), withScores, protocol));
    }

    void countByScore(Call call) {
        count(call, MemberRange.parseScoreRange(call.request(), 2, 3));
    }

    void countByMember(Call call) {
        count(call, MemberRange.parseLexRange(call.request(), 2, 3));
    }

    private void count(Call call, MemberRange range) {
        sortedSets.read(
                call,
                elements -> Reply.number(ScoredMember.sortedMembers(elements).stream()
                        .filter(range::includes)
                        .count()));
    }

    void rank(Call call) {
        rank(call, false);
    }

    void rankReversed(Call call) {
        rank(call, true);
    }

    private void rank(Call call, boolean isReversed) {
        Request request = call.request();
        boolean withScore = request.size() == 4 && request.is(3, "WITHSCORE");
        if (request.size() > 3 && !withScore) {
            throw Arguments.syntaxError();
        }
        Value member = Arguments.value(request, 2);
        sortedSets.read(call, elements -> {
            Sibling storedMember = elements.find(member);
            if (storedMember == null) {
                return withScore ? Replies.NULL_ARRAY : Replies.NULL;
            }
            List<ScoredMember> sortedMembers = ScoredMember.sortedMembers(elements);
            int index = Collections.binarySearch(sortedMembers, new ScoredMember(member, Score.decode(storedMember)));
            Reply rank = Reply.number(isReversed ? sortedMembers.size() - 1 - index : index);
            return withScore ? Reply.array(rank, Score.reply(storedMember)) : rank;
        });
    }
}
