package io.murmur.machine.trace;

import io.murmur.machine.NodeId;
import java.util.List;

/// A request to a node. Mutable until it is answered; not thread-safe.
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
    private List<Span> beyond = List.of();

    /// @param correlation the same for each repetition
    /// @param isForwarded whether the node coordinates from now on, and is not asked as a replica
    RemoteCall(NodeId node, long correlation, CoordinatorStep askedIn, boolean isForwarded) {
        this.node = node;
        this.correlation = correlation;
        this.askedIn = askedIn;
        this.isForwarded = isForwarded;
    }

    boolean isOf(NodeId to, long askedUnder) {
        return correlation == askedUnder && node.equals(to);
    }

    void askAgain() {
        asked++;
    }

    /// Records the answer. The times that it reports are limited to the time between request and answer.
    ///
    /// @param isHere whether the node asks itself, so that there is no network time
    /// @param way spans reported by the node; empty for a replica
    void answer(ServiceTime serviceTime, boolean isHere, List<Span> way) {
        isAnswered = true;
        beyond = way;
        arrivedNanos = Math.max(serviceTime.arrivedNanos(), askedIn.beganNanos());
        long stayed = Math.min(
                serviceTime.waitedNanos() + serviceTime.workedNanos() + networkOf(way),
                arrivedNanos - askedIn.beganNanos());
        departedNanos = isHere ? arrivedNanos - stayed : askedIn.leftNanos(arrivedNanos - stayed);
        workedNanos = Math.min(serviceTime.workedNanos(), stayed);
        waitedNanos = Math.min(serviceTime.waitedNanos(), stayed - workedNanos);
    }

    /// The spans from request to answer, the last one first. Their sum is the time between the two.
    void addBackward(List<Span> path) {
        long told = waitedNanos + workedNanos;
        for (Span span : beyond) {
            told -= span.stage().part() == TimeKind.NETWORK ? 0 : span.nanos();
        }
        // Time after the reported spans, until the answer was sent.
        long leaving = Math.max(0, told);
        long network = networkNanos() - networkOf(beyond) + Math.min(0, told);
        if (beyond.isEmpty() || network < 0) {
            Span.add(path, isForwarded ? Stage.OWNER : Stage.REPLICA, node, workedNanos);
            Span.add(path, isForwarded ? Stage.OWNER_QUEUE : Stage.REPLICA_QUEUE, node, waitedNanos);
            Span.add(path, Stage.LINK, node, networkNanos());
        } else {
            Span.add(path, Stage.COORDINATOR, node, leaving);
            path.addAll(beyond.reversed());
            Span.add(path, Stage.LINK, node, network);
        }
    }

    private static long networkOf(List<Span> way) {
        long nanos = 0;
        for (Span span : way) {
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

    /// The rest of the round trip.
    private long networkNanos() {
        return arrivedNanos - departedNanos - waitedNanos - workedNanos;
    }

    RemoteCallReport report(boolean isCritical) {
        return new RemoteCallReport(node, asked, isAnswered, isCritical, networkNanos(), waitedNanos, workedNanos);
    }
}
