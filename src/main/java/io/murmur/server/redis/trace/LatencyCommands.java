package io.murmur.server.redis.trace;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.CommandRegistry;
import java.util.ArrayList;
import java.util.List;

/// Implements `LATENCY`, which presents the [SlowLog] in the format that Redis monitoring tools expect. The only
/// latency event is `command`.
final class LatencyCommands {

    private static final String EVENT = "command";
    private static final int NO_LIMIT = Integer.MAX_VALUE;
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long MICROS_PER_MILLI = 1_000;

    private final SlowLog slowLog;

    LatencyCommands(SlowLog slowLog) {
        this.slowLog = slowLog;
    }

    /// Registers the handlers of these commands in `registry`.
    void registerIn(CommandRegistry registry) {
        registry.serve("LATENCY LATEST", this::latest)
                .serve("LATENCY HISTORY", this::history)
                .serve("LATENCY RESET", this::reset);
    }

    private void latest(Call call) {
        List<SlowLog.Entry> entries = slowLog.newest(NO_LIMIT);
        if (entries.isEmpty()) {
            call.answer(Replies.EMPTY_ARRAY);
            return;
        }
        long maxMillis = entries.stream()
                .mapToLong(LatencyCommands::durationMillis)
                .max()
                .orElse(0);
        SlowLog.Entry newest = entries.getFirst();
        call.answer(Reply.array(Reply.array(
                Reply.bulk(EVENT),
                timestampSeconds(newest),
                Reply.number(durationMillis(newest)),
                Reply.number(maxMillis))));
    }

    private void history(Call call) {
        List<Reply> samples = new ArrayList<>();
        if (call.request().is(2, EVENT)) {
            for (SlowLog.Entry entry : slowLog.newest(NO_LIMIT).reversed()) {
                samples.add(Reply.array(timestampSeconds(entry), Reply.number(durationMillis(entry))));
            }
        }
        call.answer(new Reply.Array(samples));
    }

    private void reset(Call call) {
        Request request = call.request();
        // Without arguments, LATENCY RESET applies to all events.
        boolean includesEvent = request.size() == 2;
        for (int i = 2; i < request.size(); i++) {
            includesEvent |= request.is(i, EVENT);
        }
        boolean hadEntries = includesEvent && slowLog.size() > 0;
        if (includesEvent) {
            slowLog.clear();
        }
        call.answer(Reply.number(hadEntries ? 1 : 0));
    }

    private static Reply timestampSeconds(SlowLog.Entry entry) {
        return Reply.number(entry.wallMillis() / MILLIS_PER_SECOND);
    }

    private static long durationMillis(SlowLog.Entry entry) {
        return LatencyReplies.totalMicros(entry.latency()) / MICROS_PER_MILLI;
    }
}
