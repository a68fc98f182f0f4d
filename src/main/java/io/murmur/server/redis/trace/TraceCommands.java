package io.murmur.server.redis.trace;

import io.murmur.resp.CommandError;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import io.murmur.server.redis.command.InnerCall;
import java.util.ArrayList;
import java.util.List;

/// Implements the commands that report latencies. `KV.DELAYS` executes another command and returns its reply with a
/// latency breakdown. `SLOWLOG` and `LATENCY` read the [SlowLog].
public final class TraceCommands {

    private static final String NAME = "KV.DELAYS";
    private static final String BAD_COUNT = "count should be greater than or equal to -1";
    private static final int SHOWN_USUALLY = 10;
    private static final int OPERATIONS_SHOWN_MAX = 1_000;
    private static final long MILLIS_PER_SECOND = 1_000;

    private final LatencyReplies accounts;
    private final SlowLog slowLog;

    /// @param cluster provides the names of the nodes
    public TraceCommands(ShownClusterCache cluster, SlowLog slowLog) {
        this.accounts = new LatencyReplies(cluster);
        this.slowLog = slowLog;
    }

    /// Registers the handlers of these commands in `registry`.
    public void writeInto(CommandRegistry registry) {
        new LatencyCommands(slowLog).writeInto(registry);
        registry.serve(NAME, call -> delays(call, registry))
                .serve("SLOWLOG GET", this::slowest)
                .serve("SLOWLOG LEN", call -> call.answer(Reply.number(slowLog.size())))
                .serve("SLOWLOG RESET", call -> {
                    slowLog.clear();
                    call.answer(Replies.OK);
                });
    }

    private void delays(Call call, CommandRegistry registry) {
        Request inner = call.request().from(1);
        if (inner.is(0, NAME)) {
            call.answer(Reply.error("KV.DELAYS does not measure itself"));
            return;
        }
        CommandRegistry.Entry entry = registry.entryOf(inner, call.session());
        if (entry.waitsForEarlier()) {
            call.answer(Reply.error("KV.DELAYS cannot measure " + inner.text(0)
            + ", which runs alone and in several steps; it can measure commands such as GET and SET"));
            return;
        }
        call.wantDelays();
        entry.handler().handle(new InnerCall(call, inner, inner, this::shown));
    }

    private Reply shown(Reply reply, Call call) {
        List<Reply> operations = new ArrayList<>();
        for (Call.OperationDelays each : call.delays()) {
            if (operations.size() < OPERATIONS_SHOWN_MAX) {
                operations.add(accounts.of(each));
            }
        }
        return Reply.pairs(Reply.bulk("reply"), reply, Reply.bulk("operations"), new Reply.Listing(operations));
    }

    private void slowest(Call call) {
        Request request = call.request();
        if (request.size() > 3) {
            throw new CommandError(
                    "unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try SLOWLOG HELP.");
        }
        long count = request.size() > 2 ? request.number(2, BAD_COUNT) : SHOWN_USUALLY;
        if (count < -1) {
            throw new CommandError(BAD_COUNT);
        }
        List<Reply> entries = new ArrayList<>();
        for (SlowLog.Entry entry :
                slowLog.newest(count < 0 ? Integer.MAX_VALUE : (int) Math.min(count, Integer.MAX_VALUE))) {
            entries.add(shown(entry));
        }
        call.answer(new Reply.Listing(entries));
    }

    /// Converts an entry to a reply with the six elements that Redis returns, followed by the latency breakdown.
    private Reply shown(SlowLog.Entry entry) {
        return Reply.listing(
                Reply.number(entry.id()),
                Reply.number(entry.wallMillis() / MILLIS_PER_SECOND),
                Reply.number(LatencyReplies.totalOf(entry.latency())),
                Reply.texts(entry.words()),
                Reply.bulk(entry.client()),
                Reply.bulk(entry.clientName()),
                accounts.of(entry.latency()));
    }
}
