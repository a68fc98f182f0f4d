package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.List;

/// The timing of one request to a node, within an [OperationTrace]. Mutable until the reply arrives, and not
/// thread-safe.
final class RemoteCall {

    private final NodeId node;
    private final long correlation;
    private final CoordinatorStep sendingStep;
    private final boolean isForwarded;
    private int sendCount = 1;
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
    RemoteCall(NodeId node, long correlation, CoordinatorStep sendingStep, boolean isForwarded) {
        this.node = node;
        this.correlation = correlation;
        this.sendingStep = sendingStep;
        this.isForwarded = isForwarded;
    }

    RemoteCall copyIfUnanswered(long replyCorrelation) {
        return isAnswered ? this : new RemoteCall(node, replyCorrelation, sendingStep, isForwarded);
    }

    boolean matches(NodeId to, long requestCorrelation) {
        return correlation == requestCorrelation && node.equals(to);
    }

    void recordRetry() {
        sendCount++;
    }

    /// Records the reply. The times that it reports are capped at the time between request and reply.
    ///
    /// @param isLocal whether the request went to this node itself, so that there is no network time
    /// @param spans the spans that the node reported; empty for a replica
    void recordReply(ServiceTime serviceTime, boolean isLocal, List<Span> spans) {
        isAnswered = true;
        remoteSpans = spans;
        arrivedNanos = Math.max(serviceTime.arrivedNanos(), sendingStep.beganNanos());
        long remoteNanos = Math.min(
                serviceTime.waitedNanos() + serviceTime.workedNanos() + networkNanosOf(spans),
                arrivedNanos - sendingStep.beganNanos());
        // The request must have left early enough for the remote time to fit before the reply's arrival.
        departedNanos = isLocal ? arrivedNanos - remoteNanos : sendingStep.sentNanos(arrivedNanos - remoteNanos);
        workedNanos = Math.min(serviceTime.workedNanos(), remoteNanos);
        waitedNanos = Math.min(serviceTime.waitedNanos(), remoteNanos - workedNanos);
    }

    /// Appends the spans from request to reply in reverse order. Their sum is the time between the two.
    void appendReversedSpans(List<Span> path) {
        long unaccountedNanos = waitedNanos + workedNanos;
        for (Span span : remoteSpans) {
            unaccountedNanos -= span.stage().timeKind() == TimeKind.NETWORK ? 0 : span.nanos();
        }
        // The time between the end of the reported spans and the sending of the reply.
        long replyNanos = Math.max(0, unaccountedNanos);
        long linkNanos = networkNanos() - networkNanosOf(remoteSpans) + Math.min(0, unaccountedNanos);
        // Without remote spans, or if they exceed the round trip, use only the totals that the reply reports.
        if (remoteSpans.isEmpty() || linkNanos < 0) {
            Span.addIfNotEmpty(path, isForwarded ? Stage.OWNER : Stage.REPLICA, node, workedNanos);
            Span.addIfNotEmpty(path, isForwarded ? Stage.OWNER_QUEUE : Stage.REPLICA_QUEUE, node, waitedNanos);
            Span.addIfNotEmpty(path, Stage.LINK, node, networkNanos());
        } else {
            Span.addIfNotEmpty(path, Stage.COORDINATOR, node, replyNanos);
            path.addAll(remoteSpans.reversed());
            Span.addIfNotEmpty(path, Stage.LINK, node, linkNanos);
        }
    }

    private static long networkNanosOf(List<Span> spans) {
        long nanos = 0;
        for (Span span : spans) {
            nanos += span.stage().timeKind() == TimeKind.NETWORK ? span.nanos() : 0;
        }
        return nanos;
    }

    boolean isAnswered() {
        return isAnswered;
    }

    CoordinatorStep sendingStep() {
        return sendingStep;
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
        return new RemoteCallReport(node, sendCount, isAnswered, isCritical, networkNanos(), waitedNanos, workedNanos);
    }
}
