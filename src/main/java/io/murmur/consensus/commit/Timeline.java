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
    private long lastNanos;
    private long nanos;

    Timeline(NodeId self, CoordinatorHost host) {
        this.self = self;
        this.host = host;
        this.lastNanos = host.runningNanos();
    }

    /// Adds the time of a round that has ended. The time that the last request spent queued and running at its leader
    /// is recorded separately.
    void add(Stage stage, Rounds.Round round) {
        Rounds.Vote last = round.last();
        Served served = last == null ? null : last.served();
        long elapsed = takeElapsed();
        if (served == null) {
            // If the last request timed out, the time counts as silence. A round without requests keeps its stage.
            Span.add(spans, last == null ? stage : Stage.SILENCE, self, elapsed);
            return;
        }
        // The leader measured its times with another clock, so cap them at the time that has passed here.
        long queued = Math.min(elapsed, served.queuedNanos());
        long ran = Math.min(elapsed - queued, served.ranNanos());
        Span.add(spans, Stage.REPLICA_QUEUE, served.leader(), queued);
        Span.add(spans, Stage.REPLICA, served.leader(), ran);
        Span.add(spans, stage, served.leader(), elapsed - queued - ran);
    }

    /// Adds the time since the last call as time spent on this node.
    void add(Stage stage) {
        Span.add(spans, stage, self, takeElapsed());
    }

    private long takeElapsed() {
        long elapsed = host.runningNanos() - lastNanos;
        lastNanos += elapsed;
        nanos += elapsed;
        return elapsed;
    }

    Served served() {
        return new Served(self, nanos, 0, 0, 0, spans);
    }
}
