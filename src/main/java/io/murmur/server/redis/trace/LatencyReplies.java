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
    static long totalMicros(LatencyBreakdown latency) {
        long total = 0;
        for (TimeKind kind : TimeKind.values()) {
            total += microsOf(kind, latency);
        }
        return total;
    }

    private static long microsOf(TimeKind kind, LatencyBreakdown latency) {
        long sum = 0;
        for (Span span : latency.path()) {
            sum += span.stage().timeKind() == kind ? toMicros(span.nanos()) : 0;
        }
        return sum;
    }

    private static long toMicros(long nanos) {
        return Math.round((double) nanos / NANOS_PER_MICRO);
    }

    /// Returns a map with the total time, the sum for each kind of time, the longest span, all spans and the remote
    /// calls.
    Reply toReply(LatencyBreakdown latency) {
        List<Reply> elements = new ArrayList<>();
        describe(latency, elements);
        return new Reply.Map(elements);
    }

    /// Returns the same map for one operation. If the operation has a key, the key is the first entry.
    Reply toReply(Call.OperationDelays delays) {
        List<Reply> elements = new ArrayList<>();
        if (delays.operation() instanceof ClientOperation.OfKey keyOperation) {
            addField("key", Reply.bulk(keyOperation.key().name()), elements);
        }
        describe(delays.latency(), elements);
        return new Reply.Map(elements);
    }

    private void describe(LatencyBreakdown latency, List<Reply> elements) {
        addField("total", Reply.number(totalMicros(latency)), elements);
        for (TimeKind kind : TimeKind.values()) {
            addField(kind.text(), Reply.number(microsOf(kind, latency)), elements);
        }
        latency.longest().ifPresent(longest -> addField("longest", toReply(longest), elements));
        List<Reply> path = new ArrayList<>();
        latency.path().forEach(span -> path.add(toReply(span)));
        addField("path", new Reply.Array(path), elements);
        List<Reply> hops = new ArrayList<>();
        latency.hops().forEach(hop -> hops.add(toReply(hop)));
        addField("hops", new Reply.Array(hops), elements);
    }

    private static void addField(String name, Reply value, List<Reply> elements) {
        elements.add(Reply.bulk(name));
        elements.add(value);
    }

    private Reply toReply(Span span) {
        return Reply.array(
                Reply.bulk(span.stage().text()),
                Reply.bulk(nameOf(span.node())),
                Reply.bulk(span.stage().timeKind().text()),
                Reply.number(toMicros(span.nanos())));
    }

    private Reply toReply(RemoteCallReport hop) {
        List<Reply> elements = new ArrayList<>();
        addField("node", Reply.bulk(nameOf(hop.node())), elements);
        addField("asked", Reply.number(hop.asked()), elements);
        addField("answer", Reply.bulk(replyStatus(hop)), elements);
        addField(TimeKind.NETWORK.text(), Reply.number(toMicros(hop.networkNanos())), elements);
        addField(TimeKind.PROCESSING.text(), Reply.number(toMicros(hop.processingNanos())), elements);
        addField(TimeKind.WAITING.text(), Reply.number(toMicros(hop.waitingNanos())), elements);
        return new Reply.Map(elements);
    }

    /// Describes the reply of a remote node. It is critical if it is on the path that determined the total latency.
    private static String replyStatus(RemoteCallReport hop) {
        if (!hop.isAnswered()) {
            return "not waited for";
        }
        return hop.isCritical() ? "critical" : "in time";
    }

    private String nameOf(NodeId node) {
        for (ClusterNode member : cluster.current().snapshot().nodes()) {
            if (member.id().equals(node)) {
                return member.name();
            }
        }
        return node.toString();
    }

    /// Returns one human-readable line with the sum for each kind of time, followed by the spans.
    String toLogLine(LatencyBreakdown latency) {
        StringBuilder line = new StringBuilder();
        for (TimeKind kind : TimeKind.values()) {
            line.append(line.isEmpty() ? "" : ", ")
                    .append(kind.text())
                    .append(' ')
                    .append(microsOf(kind, latency))
                    .append(" us");
        }
        line.append("; path:");
        for (Span span : latency.path()) {
            line.append(' ')
                    .append(span.stage().text())
                    .append('@')
                    .append(nameOf(span.node()))
                    .append(' ')
                    .append(toMicros(span.nanos()));
        }
        return line.toString();
    }
}
