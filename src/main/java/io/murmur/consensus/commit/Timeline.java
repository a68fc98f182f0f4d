package io.murmur.consensus.commit;

import io.murmur.consensus.group.caller.Served;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import java.util.ArrayList;
import java.util.List;

/// Records where the time of one transaction is spent, for latency tracing. Mutable.
final class Timeline {

    private final NodeId self;
    private final CoordinatorHost host;
    private final List<Span> spans = new ArrayList<>();
    private long lastMarkNanos;
    private long totalNanos;

    Timeline(NodeId self, CoordinatorHost host) {
        this.self = self;
        this.host = host;
        this.lastMarkNanos = host.runningNanos();
    }

    /// Adds the time of a round that has ended. The time that the last request spent queued and running at its leader
    /// is recorded separately.
    void add(Stage stage, Rounds.Round round) {
        Rounds.Vote lastVote = round.last();
        Served served = lastVote == null ? null : lastVote.served();
        long elapsedNanos = takeElapsed();
        if (served == null) {
            // If the last request timed out, the time counts as silence. A round without requests keeps its stage.
            Span.addIfNotEmpty(spans, lastVote == null ? stage : Stage.SILENCE, self, elapsedNanos);
            return;
        }
        // The leader measured its times with another clock, so cap them at the time that has passed here.
        long queuedNanos = Math.min(elapsedNanos, served.queuedNanos());
        long ranNanos = Math.min(elapsedNanos - queuedNanos, served.ranNanos());
        Span.addIfNotEmpty(spans, Stage.REPLICA_QUEUE, served.leader(), queuedNanos);
        Span.addIfNotEmpty(spans, Stage.REPLICA, served.leader(), ranNanos);
        Span.addIfNotEmpty(spans, stage, served.leader(), elapsedNanos - queuedNanos - ranNanos);
    }

    /// Adds the time since the last call as time spent on this node.
    void add(Stage stage) {
        Span.addIfNotEmpty(spans, stage, self, takeElapsed());
    }

    private long takeElapsed() {
        long elapsedNanos = host.runningNanos() - lastMarkNanos;
        lastMarkNanos += elapsedNanos;
        totalNanos += elapsedNanos;
        return elapsedNanos;
    }

    Served served() {
        return new Served(self, totalNanos, 0, 0, 0, spans);
    }
}
