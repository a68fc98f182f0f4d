package io.murmur.server.redis.sortedset;

import io.murmur.leaderless.value.Sibling;
import io.murmur.machine.Value;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.collection.ElementAccess;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.data.Arguments;
import java.util.Collections;
import java.util.List;

/// Implements the range and rank commands of sorted sets, such as `ZRANGE`, `ZCOUNT` and `ZRANK`, for leaderless
/// (`active` and `passive`) keys. Each command reads the whole set and sorts it.
final class RangeCommands {

    private final ElementAccess sorted;

    RangeCommands(ElementAccess sorted) {
        this.sorted = sorted;
    }

    void any(Call call) {
        range(call, RangeQuery.ofAny(call.request()));
    }

    void byPlaceReversed(Call call) {
        range(call, RangeQuery.byPlaceReversed(call.request()));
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
        sorted.read(call, shown -> Ranked.reply(query.of(Ranked.all(shown)), withScores, protocol));
    }

    void countByScore(Call call) {
        count(call, RankedRange.ofScores(call.request(), 2, 3));
    }

    void countByMember(Call call) {
        count(call, RankedRange.ofMembers(call.request(), 2, 3));
    }

    private void count(Call call, RankedRange range) {
        sorted.read(
                call,
                shown -> Reply.number(
                        Ranked.all(shown).stream().filter(range::includes).count()));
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
        sorted.read(call, shown -> {
            Sibling found = shown.find(member);
            if (found == null) {
                return withScore ? Replies.NO_LISTING : Replies.NULL;
            }
            List<Ranked> all = Ranked.all(shown);
            int place = Collections.binarySearch(all, new Ranked(member, Score.of(found)));
            Reply rank = Reply.number(isReversed ? all.size() - 1 - place : place);
            return withScore ? Reply.listing(rank, Score.reply(found)) : rank;
        });
    }
}
