package io.murmur.server.redis.trace;

import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.resp.Request;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.session.Session;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a limited number of the most recent slow commands, with their latency breakdowns. Thread-safe.
///
/// At most one slow command per second is also written to the node's log. When every command is slow, logging all of
/// them would make the node even slower.
public final class SlowLog {

    /// A slow command.
    ///
    /// @param id a sequence number that restarts when the node starts
    /// @param wallMillis the wall-clock time of the reply
    /// @param shown the request, without the bytes that are not shown
    /// @param client the address of the client
    /// @param clientName the name that the client has set; may be empty
    record Entry(
            long id,
            long wallMillis,
            Request shown,
            String client,
            String clientName,
            Supplier<LatencyBreakdown> breakdown) {
        /// Returns the command name and its arguments. Long arguments are truncated, and so is a long list of
        /// arguments.
        List<String> arguments() {
            return IntStream.range(0, shown.size()).mapToObj(shown::text).toList();
        }

        LatencyBreakdown latency() {
            return breakdown.get();
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SlowLog.class);

    private static final int ENTRIES_MAX = 128;
    /// The maximum number of arguments in an entry, including the command name, as in Redis.
    private static final int ARGUMENTS_MAX = 32;
    private static final int ARGUMENT_BYTES_MAX = 128;
    private static final long LOG_INTERVAL_MILLIS = 1_000;

    private final LongSupplier thresholdNanos;
    private final InstantSource clock;
    private final LatencyReplies replies;
    private final Deque<Entry> entries = new ArrayDeque<>(ENTRIES_MAX);
    private long lastId = -1;
    private long lastLoggedMillis = Long.MIN_VALUE;
    private long unloggedCount;

    /// @param thresholdNanos the duration from which a command counts as slow
    /// @param cluster provides the names of the nodes
    public SlowLog(LongSupplier thresholdNanos, InstantSource clock, ShownClusterCache cluster) {
        this.thresholdNanos = thresholdNanos;
        this.clock = clock;
        this.replies = new LatencyReplies(cluster);
    }

    public boolean isSlow(long nanos) {
        return nanos >= thresholdNanos.getAsLong();
    }

    /// Adds a slow command, and logs it unless another one was logged within the last second.
    ///
    /// @param breakdown is called only if the entry is read. Under overload, nearly all entries are replaced before
    /// that
    public synchronized void add(Request request, Session session, Supplier<LatencyBreakdown> breakdown) {
        long now = clock.millis();
        lastId++;
        Entry entry = new Entry(lastId, now, truncated(request), session.remoteAddress(), session.name(), breakdown);
        entries.addFirst(entry);
        if (entries.size() > ENTRIES_MAX) {
            entries.removeLast();
        }
        // Limits the rate of log lines. If the clock was set back, the command is logged.
        if (lastLoggedMillis != Long.MIN_VALUE
                && now >= lastLoggedMillis
                && now - lastLoggedMillis < LOG_INTERVAL_MILLIS) {
            unloggedCount++;
            return;
        }
        LatencyBreakdown latency = entry.latency();
        LOG.warn(
                "Slow: {} took {} us: {}{}",
                request.text(0),
                LatencyReplies.totalMicros(latency),
                replies.toLogLine(latency),
                unloggedCount == 0 ? "" : " (and " + unloggedCount + " more since the last such line: SLOWLOG GET)");
        lastLoggedMillis = now;
        unloggedCount = 0;
    }

    private static Request truncated(Request request) {
        boolean isShort = request.size() <= ARGUMENTS_MAX;
        for (int i = 0; isShort && i < request.size(); i++) {
            isShort = request.bytesAt(i).length <= ARGUMENT_BYTES_MAX;
        }
        return isShort ? request : Request.ofWords(truncatedArguments(request));
    }

    private static List<String> truncatedArguments(Request request) {
        // If the list is cut, its last place is needed for the note on the omitted arguments.
        int keptCount = request.size() <= ARGUMENTS_MAX ? request.size() : ARGUMENTS_MAX - 1;
        List<String> arguments = new ArrayList<>(keptCount + 1);
        for (int i = 0; i < keptCount; i++) {
            arguments.add(truncatedArgument(request, i));
        }
        if (keptCount < request.size()) {
            arguments.add("... (" + (request.size() - keptCount) + " more arguments)");
        }
        return arguments;
    }

    private static String truncatedArgument(Request request, int index) {
        int excessBytes = request.bytesAt(index).length - ARGUMENT_BYTES_MAX;
        return excessBytes <= 0
                ? request.text(index)
                : request.text(index, ARGUMENT_BYTES_MAX) + "... (" + excessBytes + " more bytes)";
    }

    /// Returns at most `count` entries, newest first.
    synchronized List<Entry> newest(int count) {
        return entries.stream().limit(count).toList();
    }

    synchronized int size() {
        return entries.size();
    }

    synchronized void clear() {
        entries.clear();
    }
}
