package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.List;

/// The timing of one request to a node, within an [OperationTrace]. Mutable until the reply arrives, and not
/// thread-safe.
final class RemoteCall {

    private final NodeId node;
    private final long correlation;
    private final CoordinatorStep askedIn;
    private final boolean isForwarded;
    private int asked = 1;
    private boolean isAnswered;
    private long departedNanos;
    private long waitedNanos;
    private long workedNanos;
    private long arrivedNanos;
    private List<Span> remoteSpans = List.of();

    /// Records a request.
    ///
    /// @param correlation the request's number, which is the same for each retry
    /// @param isForwarded whether the node takes over as the coordinator, instead of acting as a replica
    RemoteCall(NodeId node, long correlation, CoordinatorStep askedIn, boolean isForwarded) {
        this.node = node;
        this.correlation = correlation;
        this.askedIn = askedIn;
        this.isForwarded = isForwarded;
    }

    boolean isOf(NodeId to, long requestCorrelation) {
        return correlation == requestCorrelation && node.equals(to);
    }

    void askAgain() {
        asked++;
    }

    /// Records the reply. The times that it reports are capped at the time between request and reply.
    ///
    /// @param isLocal whether the request went to this node itself, so that there is no network time
    /// @param spans the spans that the node reported; empty for a replica
    void answer(ServiceTime serviceTime, boolean isLocal, List<Span> spans) {
        isAnswered = true;
        remoteSpans = spans;
        arrivedNanos = Math.max(serviceTime.arrivedNanos(), askedIn.beganNanos());
        long remoteNanos = Math.min(
                serviceTime.waitedNanos() + serviceTime.workedNanos() + networkOf(spans),
                arrivedNanos - askedIn.beganNanos());
        // The request must have left early enough for the remote time to fit before the reply's arrival.
        departedNanos = isLocal ? arrivedNanos - remoteNanos : askedIn.sentNanos(arrivedNanos - remoteNanos);
        workedNanos = Math.min(serviceTime.workedNanos(), remoteNanos);
        waitedNanos = Math.min(serviceTime.waitedNanos(), remoteNanos - workedNanos);
    }

    /// Appends the spans from request to reply in reverse order. Their sum is the time between the two.
    void addBackward(List<Span> path) {
        long unaccounted = waitedNanos + workedNanos;
        for (Span span : remoteSpans) {
            unaccounted -= span.stage().part() == TimeKind.NETWORK ? 0 : span.nanos();
        }
        // The time between the end of the reported spans and the sending of the reply.
        long leaving = Math.max(0, unaccounted);
        long network = networkNanos() - networkOf(remoteSpans) + Math.min(0, unaccounted);
        // Without remote spans, or if they exceed the round trip, use only the totals that the reply reports.
        if (remoteSpans.isEmpty() || network < 0) {
            Span.add(path, isForwarded ? Stage.OWNER : Stage.REPLICA, node, workedNanos);
            Span.add(path, isForwarded ? Stage.OWNER_QUEUE : Stage.REPLICA_QUEUE, node, waitedNanos);
            Span.add(path, Stage.LINK, node, networkNanos());
        } else {
            Span.add(path, Stage.COORDINATOR, node, leaving);
            path.addAll(remoteSpans.reversed());
            Span.add(path, Stage.LINK, node, network);
        }
    }

    private static long networkOf(List<Span> spans) {
        long nanos = 0;
        for (Span span : spans) {
            nanos += span.stage().part() == TimeKind.NETWORK ? span.nanos() : 0;
        }
        return nanos;
    }

    boolean isAnswered() {
        return isAnswered;
    }

    CoordinatorStep askedIn() {
        return askedIn;
    }

    long departedNanos() {
        return departedNanos;
    }

    long arrivedNanos() {
        return arrivedNanos;
    }

    /// Returns the part of the round trip that the remote node does not account for.
    private long networkNanos() {
        return arrivedNanos - departedNanos - waitedNanos - workedNanos;
    }

    RemoteCallReport report(boolean isCritical) {
        return new RemoteCallReport(node, asked, isAnswered, isCritical, networkNanos(), waitedNanos, workedNanos);
    }
}
