package io.murmur.server.redis.leaderless.sortedset;

import io.murmur.encoding.KeyType;
import io.murmur.leaderless.value.type.collection.PutElements;
import io.murmur.machine.Value;
import io.murmur.resp.Reals;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.resp.RespVersion;
import io.murmur.server.redis.command.Arguments;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.leaderless.collection.ElementAccess;
import io.murmur.server.redis.leaderless.collection.ElementScan;
import io.murmur.server.redis.leaderless.collection.RandomPick;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.List;
import java.util.TreeMap;

/// Implements the sorted set commands for leaderless (`active` and `passive`) keys, together with [RangeCommands].
/// The class with the same name in the `engine` package implements them for `raft` and `paxos` keys.
public final class SortedSetCommands {

    private static final List<String> UNSUPPORTED_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");
    private static final Reply OPTION_UNSUPPORTED = new Reply.Failure(
            "NOTSUPPORTED",
            "ZADD with NX, XX, GT, LT, CH or INCR needs a key of a namespace with protocol = raft or paxos, because"
                    + " other replicas may see a different score. Here the last of concurrent writes wins."
                    + " Nothing was written.");

    /// The limit up to which a double represents every integer exactly.
    private static final double EXACT_INTEGER_MAX = 0x1p53;

    private static final Reply FRACTION_UNSUPPORTED = new Reply.Failure(
            "NOTSUPPORTED",
            "ZINCRBY adds whole numbers only, up to 9007199254740992, because a sum of fractions depends on the"
                    + " order in which a replica receives them. Count in the smallest unit, or set the score with ZADD."
                    + " Nothing was written.");

    private final DataDependencies dependencies;
    private final ElementAccess sortedSets;

    public SortedSetCommands(DataDependencies dependencies) {
        this.dependencies = dependencies;
        this.sortedSets = new ElementAccess(dependencies, KeyType.SORTED_SET);
    }

    /// Registers the handlers of all sorted set commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        registry.serve("ZADD", this::add)
                .serve("ZINCRBY", this::increment)
                .serve("ZREM", sortedSets::remove)
                .serve("ZSCORE", this::score)
                .serve("ZMSCORE", this::scores)
                .serve("ZCARD", this::size)
                .serve("ZSCAN", this::scan)
                .serve("ZRANDMEMBER", this::random);
        var range = new RangeCommands(sortedSets);
        registry.serve("ZRANGE", range::zrange)
                .serve("ZREVRANGE", range::byRankReversed)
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
        if (UNSUPPORTED_OPTIONS.stream().anyMatch(option -> request.is(2, option))) {
            call.answer(dependencies.withNamespace(OPTION_UNSUPPORTED, call.request(), 1));
            return;
        }
        // `ZADD key` is followed by pairs of a score and a member.
        if (request.size() % 2 != 0) {
            throw Arguments.syntaxError();
        }
        TreeMap<Value, PutElements.Entry> entries = new TreeMap<>();
        for (int i = 2; i < request.size(); i += 2) {
            double score = Reals.parse(request.bytesAt(i), "value is not a valid float");
            Value member = Arguments.value(request, i + 1);
            entries.put(member, new PutElements.Entry(member, Score.encode(score)));
        }
        sortedSets.put(call, entries, Reply::number);
    }

    /// Implements `ZINCRBY`, which accepts only integer increments. A sum of other doubles depends on the order of
    /// the additions, and that order differs between replicas.
    private void increment(Call call) {
        double amount = Reals.parse(call.request().bytesAt(2), "value is not a valid float");
        if (amount != Math.rint(amount) || Math.abs(amount) > EXACT_INTEGER_MAX) {
            call.answer(dependencies.withNamespace(FRACTION_UNSUPPORTED, call.request(), 1));
            return;
        }
        Value member = Arguments.value(call.request(), 3);
        // The outcome carries the new score as the bits of a double.
        sortedSets.add(call, member, (long) amount, bits -> new Reply.Real(Double.longBitsToDouble(bits)));
    }

    private void score(Call call) {
        Value member = Arguments.value(call.request(), 2);
        sortedSets.read(call, elements -> Score.reply(elements.find(member)));
    }

    private void scores(Call call) {
        sortedSets.read(call, elements -> elements.replyPerName(call.request(), Score::reply));
    }

    private void size(Call call) {
        sortedSets.read(call, elements -> Reply.number(elements.all().size()));
    }

    /// Implements `ZSCAN`, which returns scores as strings, as in Redis.
    private void scan(Call call) {
        ElementScan scan = ElementScan.parse(call.request());
        sortedSets.read(
                call,
                elements ->
                        scan.reply(elements.all(), member -> Reply.bulk(new Reply.Real(Score.decode(member)).text())));
    }

    private void random(Call call) {
        RandomPick pick = RandomPick.parse(call.request(), "WITHSCORES");
        RespVersion protocol = call.session().protocol();
        sortedSets.read(call, elements -> pick.reply(elements.all(), Score::reply, protocol));
    }
}
