package io.murmur.machine.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.machine.NodeId;
import io.murmur.testing.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Tests the latency breakdown of an operation at coordinator A. All times are given explicitly, in nanoseconds.
final class OperationTraceTest {

    private static final NodeId A = new NodeId(0xA);
    private static final NodeId B = new NodeId(0xB);
    private static final NodeId C = new NodeId(0xC);

    private static Turn turn(long began, long left) {
        Turn turn = new Turn(began);
        turn.markSent(left);
        return turn;
    }

    private static Span at(Stage stage, NodeId node, long nanos) {
        return new Span(stage, node, nanos);
    }

    private static long total(OperationTrace trace) {
        return new LatencyBreakdown(trace.path(), trace.hops()).totalNanos();
    }

    @Test
    void breaksDownWriteFromArrivalToReply() {
        OperationTrace write = new OperationTrace(A, 100, false);
        write.step(turn(150, 170));
        write.recordRequest(A, 1, false);
        write.step(turn(300, 320), A, 1, new ServiceTime(290, 30, 90));
        write.recordRequest(B, 1, false);
        write.recordRequest(C, 1, false);
        write.step(turn(500, 510), B, 1, new ServiceTime(480, 20, 60));
        write.conclude();
        write.answeredAt(507);
        assertEquals(
                List.of(
                        at(Stage.COORDINATOR_QUEUE, A, 50),
                        at(Stage.COORDINATOR, A, 20),
                        at(Stage.REPLICA_QUEUE, A, 30),
                        at(Stage.REPLICA, A, 90),
                        at(Stage.COORDINATOR_QUEUE, A, 10),
                        at(Stage.COORDINATOR, A, 20),
                        at(Stage.LINK, B, 80),
                        at(Stage.REPLICA_QUEUE, B, 20),
                        at(Stage.REPLICA, B, 60),
                        at(Stage.COORDINATOR_QUEUE, A, 20),
                        at(Stage.COORDINATOR, A, 7)),
                write.path());
        assertEquals(
                List.of(
                        new RemoteCallReport(A, 1, true, true, 0, 30, 90),
                        new RemoteCallReport(B, 1, true, true, 80, 20, 60),
                        new RemoteCallReport(C, 1, false, false, 0, 0, 0)),
                write.hops());
    }

    @Test
    void showsWorkOfReplicaWhoseSecondReplyCompletesWrite() {
        OperationTrace write = new OperationTrace(A, 0, false);
        write.step(turn(0, 0));
        write.recordRequest(A, 1, false);
        write.step(turn(100, 100), A, 1, new ServiceTime(100, 10, 90));
        write.step(turn(105, 105), A, 1, new ServiceTime(102, 10, 90));
        write.conclude();
        assertEquals(
                List.of(at(Stage.REPLICA_QUEUE, A, 10), at(Stage.REPLICA, A, 90), at(Stage.COORDINATOR_QUEUE, A, 5)),
                write.path());
    }

    @Test
    void followsLastRequiredReply() {
        OperationTrace read = new OperationTrace(A, 0, false);
        read.step(turn(0, 0));
        read.recordRequest(A, 1, false);
        read.recordRequest(B, 1, false);
        read.step(turn(10, 10), A, 1, new ServiceTime(10, 0, 10));
        read.step(turn(90, 90), B, 1, new ServiceTime(90, 5, 5));
        read.conclude();
        assertEquals(
                List.of(at(Stage.LINK, B, 80), at(Stage.REPLICA_QUEUE, B, 5), at(Stage.REPLICA, B, 5)), read.path());
        assertEquals(
                List.of(false, true),
                read.hops().stream().map(RemoteCallReport::isCritical).toList());
    }

    @Test
    void countsWaitForUnresponsiveReplicaAsSilence() {
        OperationTrace read = new OperationTrace(A, 0, false);
        read.step(turn(0, 10));
        read.recordRequest(B, 1, false);
        read.step(turn(50, 55));
        read.recordRequest(C, 1, false);
        read.step(turn(80, 80), C, 1, new ServiceTime(80, 0, 5));
        read.conclude();
        assertEquals(
                List.of(
                        at(Stage.COORDINATOR, A, 10),
                        at(Stage.SILENCE, A, 40),
                        at(Stage.COORDINATOR, A, 5),
                        at(Stage.LINK, C, 20),
                        at(Stage.REPLICA, C, 5)),
                read.path());
    }

    @Test
    void countsLostAndResentMessagesAsNetworkTime() {
        OperationTrace write = new OperationTrace(A, 0, false);
        write.step(turn(0, 10));
        write.recordRequest(B, 1, false);
        write.step(turn(250, 251));
        write.recordRequest(B, 1, false);
        write.step(turn(300, 300), B, 1, new ServiceTime(300, 0, 20));
        write.conclude();
        assertEquals(
                List.of(at(Stage.COORDINATOR, A, 10), at(Stage.LINK, B, 270), at(Stage.REPLICA, B, 20)), write.path());
        assertEquals(2, write.hops().getFirst().asked());
    }

    @Test
    void measuresASecondRequestToTheSameNodeSeparately() {
        OperationTrace read = new OperationTrace(A, 0, false);
        read.step(turn(0, 0));
        read.recordRequest(B, 1, false);
        read.step(turn(10, 12), B, 1, new ServiceTime(10, 0, 0));
        read.recordRequest(B, 1, false);
        read.step(turn(40, 40), B, 1, new ServiceTime(40, 0, 8));
        read.conclude();
        assertEquals(
                List.of(
                        at(Stage.LINK, B, 10),
                        at(Stage.COORDINATOR, A, 2),
                        at(Stage.LINK, B, 20),
                        at(Stage.REPLICA, B, 8)),
                read.path());
    }

    @Test
    void showsOnlyTotalsOfTheNodeItForwardedTo() {
        OperationTrace forwarded = new OperationTrace(A, 0, false);
        forwarded.step(turn(0, 0));
        forwarded.recordRequest(B, 1, true);
        forwarded.step(turn(100, 100), B, 1, new ServiceTime(100, 30, 20));
        forwarded.conclude();
        assertEquals(
                List.of(at(Stage.LINK, B, 50), at(Stage.OWNER_QUEUE, B, 30), at(Stage.OWNER, B, 20)), forwarded.path());
    }

    @Test
    void includesTheBreakdownReportedByTheNodeItForwardedTo() {
        OperationTrace forwarded = new OperationTrace(A, 0, true);
        forwarded.step(turn(0, 0));
        forwarded.recordRequest(B, 1, true);
        List<Span> forwardedSpans =
                List.of(at(Stage.COORDINATOR_QUEUE, B, 5), at(Stage.LINK, C, 40), at(Stage.REPLICA, C, 15));
        // B worked for 3 ns more before it sent its reply.
        forwarded.step(turn(100, 100), B, 1, new ServiceTime(100, 5, 18), forwardedSpans);
        forwarded.conclude();
        assertEquals(
                List.of(
                        at(Stage.LINK, B, 37),
                        at(Stage.COORDINATOR_QUEUE, B, 5),
                        at(Stage.LINK, C, 40),
                        at(Stage.REPLICA, C, 15),
                        at(Stage.COORDINATOR, B, 3)),
                forwarded.path());
    }

    @Test
    void limitsReportedTimesToTheRoundTrip() {
        OperationTrace read = new OperationTrace(A, 0, false);
        read.step(turn(0, 10));
        read.recordRequest(B, 1, false);
        read.step(turn(100, 100), B, 1, new ServiceTime(100, 1_000, 70));
        read.conclude();
        assertEquals(List.of(at(Stage.REPLICA_QUEUE, B, 30), at(Stage.REPLICA, B, 70)), read.path());
        assertEquals(100, total(read));
    }

    @Test
    void countsNoQueueTimeForReplyDuringSameTurn() {
        OperationTrace write = new OperationTrace(A, 0, false);
        Turn turn = new Turn(10);
        write.step(turn);
        write.recordRequest(A, 1, false);
        write.step(turn, A, 1, new ServiceTime(60, 5, 30));
        write.conclude();
        write.answeredAt(70);
        assertEquals(
                List.of(
                        at(Stage.COORDINATOR_QUEUE, A, 10),
                        at(Stage.COORDINATOR, A, 15),
                        at(Stage.REPLICA_QUEUE, A, 5),
                        at(Stage.REPLICA, A, 30),
                        at(Stage.COORDINATOR, A, 10)),
                write.path());
    }

    @Test
    void spansAddUpToTheTotalTime() {
        for (long seed : Seeds.of(400, 2_000).stream().toArray()) {
            OperationTrace trace = randomTrace(new SplittableRandom(seed));
            assertEquals(trace.answeredNanos() - trace.arrivedNanos(), total(trace), "seed " + seed);
            for (Span span : trace.path()) {
                assertTrue(span.nanos() > 0, "seed " + seed + ": " + span);
            }
        }
    }

    /// Returns a trace with requests, replies and delays in random order.
    private static OperationTrace randomTrace(SplittableRandom random) {
        List<NodeId> nodes = List.of(A, B, C);
        long now = random.nextLong(-1_000, 1_000);
        OperationTrace trace = new OperationTrace(A, now, random.nextBoolean());
        int phase = 0;
        for (int i = random.nextInt(1, 12); i > 0; i--) {
            now += random.nextInt(100);
            Turn turn = new Turn(now);
            NodeId node = nodes.get(random.nextInt(3));
            if (i % 3 == 0) {
                trace.step(turn);
            } else {
                long arrived = now + random.nextInt(-40, 10);
                ServiceTime serviceTime = new ServiceTime(arrived, random.nextInt(60), random.nextInt(60));
                List<Span> forwardedSpans = random.nextInt(3) > 0
                        ? List.of()
                        : List.of(
                                at(Stage.LINK, C, 1 + random.nextInt(9)), at(Stage.REPLICA, C, 1 + random.nextInt(9)));
                trace.step(turn, node, random.nextInt(phase + 1), serviceTime, forwardedSpans);
            }
            for (int sends = random.nextInt(3); sends > 0; sends--) {
                phase += random.nextInt(2);
                trace.recordRequest(nodes.get(random.nextInt(3)), phase, random.nextInt(4) == 0);
            }
            if (random.nextInt(4) > 0) {
                turn.markSent(now + random.nextInt(20));
            }
        }
        trace.step(new Turn(now + random.nextInt(30)));
        trace.conclude();
        trace.answeredAt(trace.answeredNanos() + random.nextInt(-5, 30));
        return trace;
    }
}
