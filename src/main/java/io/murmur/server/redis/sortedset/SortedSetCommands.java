package io.murmur.server.redis.sortedset;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import io.murmur.resp.Reals;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.collection.ElementAccess;
import io.murmur.server.redis.collection.ElementScan;
import io.murmur.server.redis.collection.RandomPick;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.data.Arguments;
import io.murmur.server.redis.data.DataSupplies;
import java.util.List;
import java.util.TreeMap;

/// Implements the sorted set commands for leaderless (`active` and `passive`) keys, together with [RangeCommands].
/// The class with the same name in the `engine` package implements them for `raft` and `paxos` keys.
public final class SortedSetCommands {

    private static final List<String> REFUSED_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");
    private static final Reply REFUSAL = new Reply.Failure(
            "NOTSUPPORTED",
            "ZADD with NX, XX, GT, LT, CH or INCR needs a key of a namespace with protocol = raft or paxos, because"
            + " other replicas may see a different score. Here the last of concurrent writes wins."
            + " Nothing was written.");

    /// The limit up to which a double represents every integer exactly.
    private static final double WHOLE_MAX = 0x1p53;

    private static final Reply FRACTION = new Reply.Failure(
            "NOTSUPPORTED",
            "ZINCRBY adds whole numbers only, up to 9007199254740992, because a sum of fractions depends on the"
            + " order in which a replica receives them. Count in the smallest unit, or set the score with ZADD."
            + " Nothing was written.");

    private final DataSupplies supplies;
    private final ElementAccess sorted;

    public SortedSetCommands(DataSupplies supplies) {
        this.supplies = supplies;
        this.sorted = new ElementAccess(supplies, KeyType.SORTED_SET);
    }

    /// Registers the handlers of all sorted set commands in `registry`.
    public void writeInto(CommandRegistry registry) {
        registry.serve("ZADD", this::add)
                .serve("ZINCRBY", this::increment)
                .serve("ZREM", sorted::remove)
                .serve("ZSCORE", this::score)
                .serve("ZMSCORE", this::scores)
                .serve("ZCARD", this::size)
                .serve("ZSCAN", this::scan)
                .serve("ZRANDMEMBER", this::random);
        var range = new RangeCommands(sorted);
        registry.serve("ZRANGE", range::any)
                .serve("ZREVRANGE", range::byPlaceReversed)
                .serve("ZRANGEBYSCORE", range::byScore)
                .serve("ZREVRANGEBYSCORE", range::byScoreReversed)
                .serve("ZRANGEBYLEX", range::byMember)
                .serve("ZREVRANGEBYLEX", range::byMemberReversed)
                .serve("ZCOUNT", range::countByScore)
                .serve("ZLEXCOUNT", range::countByMember)
                .serve("ZRANK", range::rank)
                .serve("ZREVRANK", range::rankReversed);
    }

    private void add(Call call) {
        Request request = call.request();
        if (REFUSED_OPTIONS.stream().anyMatch(option -> request.is(2, option))) {
            call.answer(supplies.withNamespace(REFUSAL, call.request(), 1));
            return;
        }
        if (request.size() % 2 != 0) {
            throw Arguments.syntaxError();
        }
        TreeMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            double score = Reals.parse(request.at(i), "value is not a valid float");
            Value member = Arguments.value(request, i + 1);
            entries.put(member, new PutElements.Entry(member, Score.encode(score)));
        }
        sorted.put(call, entries, Reply::number);
    }

    /// Implements `ZINCRBY`, which accepts only integer increments. A sum of other doubles depends on the order of
    /// the additions, and that order differs between replicas.
    private void increment(Call call) {
        double amount = Reals.parse(call.request().at(2), "value is not a valid float");
        if (amount != Math.rint(amount) || Math.abs(amount) > WHOLE_MAX) {
            call.answer(supplies.withNamespace(FRACTION, call.request(), 1));
            return;
        }
        Value member = Arguments.value(call.request(), 3);
        sorted.add(call, member, (long) amount, bits -> new Reply.Real(Double.longBitsToDouble(bits)));
    }

    private void score(Call call) {
        Value member = Arguments.value(call.request(), 2);
        sorted.read(call, shown -> Score.reply(shown.find(member)));
    }

    private void scores(Call call) {
        sorted.read(call, shown -> shown.each(call.request(), Score::reply));
    }

    private void size(Call call) {
        sorted.read(call, shown -> Reply.number(shown.all().size()));
    }

    /// Implements `ZSCAN`, which returns scores as strings, as in Redis.
    private void scan(Call call) {
        ElementScan scan = ElementScan.parse(call.request());
        sorted.read(
                call, shown -> scan.reply(shown.all(), member -> Reply.bulk(new Reply.Real(Score.of(member)).text())));
    }

    private void random(Call call) {
        RandomPick pick = RandomPick.parse(call.request(), "WITHSCORES");
        RespVersion protocol = call.session().protocol();
        sorted.read(call, shown -> pick.reply(shown.all(), Score::reply, protocol));
    }
}
