package io.murmur.load.delay;

import com.sun.management.ThreadMXBean;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.trace.OperationTrace;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Turn;
import io.murmur.metrics.MeasuredOperations;
import io.murmur.metrics.NodeMetrics;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Measures the CPU time that a node spends on the latency breakdown of one operation (`load-tests/run
/// tracing-cost`).
///
/// Each operation records a trace of three requests, of which two replies count. It computes the trace's path,
/// updates the metrics, and reads the clock as often as a real write does. The benchmark uses one thread, and warms
/// up the JIT compiler first.
public final class DelayCost {

    private static final int OPERATIONS = 1_000_000;
    private static final int ROUNDS = 9;
    /// The number of clock readings for one write: 3 in the server, 3 in the coordinator, and about 3 on each of
    /// three replicas.
    private static final int CLOCK_READINGS = 15;

    private static final NodeId SELF = new NodeId(1);
    private static final List<NodeId> OTHERS = List.of(new NodeId(2), new NodeId(3));

    private DelayCost() {}

    public static void main(String[] arguments) {
        double[] nanos = new double[ROUNDS];
        long bytes = 0;
        try (NodeMetrics metrics = new NodeMetrics()) {
            var operations = new MeasuredOperations(
                    (_, _, _) -> {}, metrics.operations(), metrics.latencies(), System::nanoTime);
            ClientOperation operation = new ClientOperation.Get(Key.of("k"), 0);
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            for (int round = 0; round < ROUNDS; round++) {
                long allocated = threads.getCurrentThreadAllocatedBytes();
                long began = System.nanoTime();
                for (int i = 0; i < OPERATIONS; i++) {
                    operations.recordDelivery(operation, keep(began + i));
                }
                nanos[round] = (System.nanoTime() - began) / (double) OPERATIONS;
                bytes = (threads.getCurrentThreadAllocatedBytes() - allocated) / OPERATIONS;
            }
        }
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "trace of one write: %.0f ns (median of %d rounds; %.0f to %.0f), %d bytes of " + "garbage%n",
                nanos[ROUNDS / 2],
                ROUNDS,
                nanos[0],
                nanos[ROUNDS - 1],
                bytes);
    }

    private static List<Span> keep(long now) {
        long clock = now;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            clock = Math.min(clock, System.nanoTime());
        }
        OperationTrace trace = new OperationTrace(SELF, clock, false);
        Turn first = new Turn(clock + 1_000);
        trace.step(first);
        trace.recordRequest(SELF, 1, false);
        first.markSent(clock + 2_000);
        Turn second = new Turn(clock + 100_000);
        trace.step(second, SELF, 1, new ServiceTime(clock + 99_000, 20_000, 70_000));
        for (NodeId other : OTHERS) {
            trace.recordRequest(other, 1, false);
        }
        second.markSent(clock + 102_000);
        trace.step(new Turn(clock + 300_000), OTHERS.getFirst(), 1, new ServiceTime(clock + 290_000, 20_000, 70_000));
        trace.conclude();
        trace.answeredAt(clock + 301_000);
        List<Span> path = new ArrayList<>(16);
        trace.appendReversedPath(path);
        return path;
    }
}
