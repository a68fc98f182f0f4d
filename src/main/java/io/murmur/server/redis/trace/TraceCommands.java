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

    private static final String DELAYS_COMMAND = "KV.DELAYS";
    private static final String BAD_COUNT = "count should be greater than or equal to -1";
    private static final int DEFAULT_COUNT = 10;
    private static final int OPERATIONS_SHOWN_MAX = 1_000;
    private static final long MILLIS_PER_SECOND = 1_000;

    private final LatencyReplies latencyReplies;
    private final SlowLog slowLog;

    /// @param cluster provides the names of the nodes
    public TraceCommands(ShownClusterCache cluster, SlowLog slowLog) {
        this.latencyReplies = new LatencyReplies(cluster);
        this.slowLog = slowLog;
    }

    /// Registers the handlers of these commands in `registry`.
    public void registerIn(CommandRegistry registry) {
        new LatencyCommands(slowLog).registerIn(registry);
        registry.serve(DELAYS_COMMAND, call -> delays(call, registry))
                .serve("SLOWLOG GET", this::slowLogGet)
                .serve("SLOWLOG LEN", call -> call.answer(Reply.number(slowLog.size())))
                .serve("SLOWLOG RESET", call -> {
                    slowLog.clear();
                    call.answer(Replies.OK);
                });
    }

    private void delays(Call call, CommandRegistry registry) {
        Request wrapped = call.request().subRequest(1);
        if (wrapped.is(0, DELAYS_COMMAND)) {
            call.answer(Reply.error("KV.DELAYS does not measure itself"));
            return;
        }
        CommandRegistry.Entry entry = registry.entryOf(wrapped, call.session());
        if (entry.waitsForEarlier()) {
            call.answer(Reply.error("KV.DELAYS cannot measure " + wrapped.text(0)
                    + ", which runs alone and in several steps; it can measure commands such as GET and SET"));
            return;
        }
        call.enableLatencyRecording();
        entry.handler().handle(new InnerCall(call, wrapped, wrapped, this::toReply));
    }

    private Reply toReply(Reply reply, Call call) {
        List<Reply> operations = new ArrayList<>();
        for (Call.OperationDelays operationDelays : call.delays()) {
            if (operations.size() < OPERATIONS_SHOWN_MAX) {
                operations.add(latencyReplies.toReply(operationDelays));
            }
        }
        return Reply.map(Reply.bulk("reply"), reply, Reply.bulk("operations"), new Reply.Array(operations));
    }

    private void slowLogGet(Call call) {
        Request request = call.request();
        if (request.size() > 3) {
            throw new CommandError(
                    "unknown subcommand or wrong number of arguments for '" + request.text(1) + "'. Try SLOWLOG HELP.");
        }
        long count = request.size() > 2 ? request.number(2, BAD_COUNT) : DEFAULT_COUNT;
        if (count < -1) {
            throw new CommandError(BAD_COUNT);
        }
        List<Reply> entries = new ArrayList<>();
        for (SlowLog.Entry entry :
                // A count of -1 asks for all entries.
                slowLog.newest(count < 0 ? Integer.MAX_VALUE : (int) Math.min(count, Integer.MAX_VALUE))) {
            entries.add(toReply(entry));
        }
        call.answer(new Reply.Array(entries));
    }

    /// Converts an entry to a reply with the six elements that Redis returns, followed by the latency breakdown.
    private Reply toReply(SlowLog.Entry entry) {
        return Reply.array(
                Reply.number(entry.id()),
                Reply.number(entry.wallMillis() / MILLIS_PER_SECOND),
                Reply.number(LatencyReplies.totalMicros(entry.latency())),
                Reply.texts(entry.arguments()),
                Reply.bulk(entry.client()),
                Reply.bulk(entry.clientName()),
                latencyReplies.toReply(entry.latency()));
    }
}
