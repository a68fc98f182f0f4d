package io.murmur.server.redis.trace;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.LatencyBreakdown;
import io.murmur.machine.trace.RemoteCallReport;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.TimeKind;
import io.murmur.resp.Reply;
import io.murmur.server.redis.cluster.ClusterNode;
import io.murmur.server.redis.cluster.ShownClusterCache;
import io.murmur.server.redis.command.Call;
import java.util.ArrayList;
import java.util.List;

/// Converts latency breakdowns to replies and log lines. Thread-safe.
///
/// All times are in microseconds. Each span is rounded first, and totals are computed from the rounded values, so
/// that the displayed numbers add up.
final class LatencyReplies {

    private static final long NANOS_PER_MICRO = 1_000;

    private final ShownClusterCache cluster;

    LatencyReplies(ShownClusterCache cluster) {
        this.cluster = cluster;
    }

    /// Returns the total time in microseconds.
    static long totalOf(LatencyBreakdown latency) {
        long total = 0;
        for (TimeKind part : TimeKind.values()) {
            total += microsOf(part, latency);
        }
        return total;
    }

    private static long microsOf(TimeKind part, LatencyBreakdown latency) {
        long sum = 0;
        for (Span span : latency.path()) {
            sum += span.stage().part() == part ? micros(span.nanos()) : 0;
        }
        return sum;
    }

    private static long micros(long nanos) {
        return Math.round((double) nanos / NANOS_PER_MICRO);
    }

    /// Returns a map with the total time, the sum for each kind of time, the longest span, all spans and the remote
    /// calls.
    Reply of(LatencyBreakdown latency) {
        List<Reply> elements = new ArrayList<>();
        describe(latency, elements);
        return new Reply.Map(elements);
    }

    /// Returns the same map for one operation. If the operation has a key, the key is the first entry.
    Reply of(Call.OperationDelays delays) {
        List<Reply> elements = new ArrayList<>();
        if (delays.operation() instanceof ClientOperation.OfKey ofKey) {
            add("key", Reply.bulk(ofKey.key().name()), elements);
        }
        describe(delays.latency(), elements);
        return new Reply.Map(elements);
    }

    private void describe(LatencyBreakdown latency, List<Reply> elements) {
        add("total", Reply.number(totalOf(latency)), elements);
        for (TimeKind part : TimeKind.values()) {
            add(part.text(), Reply.number(microsOf(part, latency)), elements);
        }
        latency.longest().ifPresent(longest -> add("longest", of(longest), elements));
        List<Reply> path = new ArrayList<>();
        latency.path().forEach(span -> path.add(of(span)));
        add("path", new Reply.Array(path), elements);
        List<Reply> hops = new ArrayList<>();
        latency.hops().forEach(hop -> hops.add(of(hop)));
        add("hops", new Reply.Array(hops), elements);
    }

    private static void add(String name, Reply value, List<Reply> elements) {
        elements.add(Reply.bulk(name));
        elements.add(value);
    }

    private Reply of(Span span) {
        return Reply.array(
                Reply.bulk(span.stage().text()),
                Reply.bulk(nameOf(span.node())),
                Reply.bulk(span.stage().part().text()),
                Reply.number(micros(span.nanos())));
    }

    private Reply of(RemoteCallReport hop) {
        List<Reply> elements = new ArrayList<>();
        add("node", Reply.bulk(nameOf(hop.node())), elements);
        add("asked", Reply.number(hop.asked()), elements);
        add("answer", Reply.bulk(answerOf(hop)), elements);
        add(TimeKind.NETWORK.text(), Reply.number(micros(hop.networkNanos())), elements);
        add(TimeKind.PROCESSING.text(), Reply.number(micros(hop.processingNanos())), elements);
        add(TimeKind.WAITING.text(), Reply.number(micros(hop.waitingNanos())), elements);
        return new Reply.Map(elements);
    }

    /// Describes the reply of a remote node. It is critical if it is on the path that determined the total latency.
    private static String answerOf(RemoteCallReport hop) {
        if (!hop.isAnswered()) {
            return "not waited for";
        }
        return hop.isCritical() ? "critical" : "in time";
    }

    private String nameOf(NodeId node) {
        for (ClusterNode known : cluster.current().snapshot().nodes()) {
            if (known.id().equals(node)) {
                return known.name();
            }
        }
        return node.toString();
    }

    /// Returns one human-readable line with the sum for each kind of time, followed by the spans.
    String lineOf(LatencyBreakdown latency) {
        StringBuilder line = new StringBuilder();
        for (TimeKind part : TimeKind.values()) {
            line.append(line.isEmpty() ? "" : ", ")
                    .append(part.text())
                    .append(' ')
                    .append(microsOf(part, latency))
                    .append(" us");
        }
        line.append("; path:");
        for (Span span : latency.path()) {
            line.append(' ')
                    .append(span.stage().text())
                    .append('@')
                    .append(nameOf(span.node()))
                    .append(' ')
                    .append(micros(span.nanos()));
        }
        return line.toString();
    }
}
