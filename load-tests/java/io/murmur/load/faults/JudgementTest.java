package io.murmur.load.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.murmur.lab.linear.Operation;
import io.murmur.lab.linear.Operation.Outcome;
import io.murmur.load.drill.Findings;
import io.murmur.load.scene.NodeFault;
import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Tests how the drill evaluates replies, appended marks and waiting times. Times are small numbers.
final class JudgementTest {

    private static final Outcome OPEN = new Outcome.Unanswered();
    private static final Outcome REFUSED = new Outcome.Refused();

    @Test
    void countsWaitsOfOtherNodesOnly() {
        List<Wait> waits = List.of(new Wait(0, 10, 90), new Wait(1, 20, 50), new Wait(2, 60, 65), new Wait(2, 70, 99));
        assertEquals(30, Wait.longestNanos(waits, Set.of(0), 40, 60));
        assertEquals(29, Wait.longestNanos(waits, Set.of(0), 66, 200));
        assertEquals(0, Wait.longestNanos(waits, Set.of(0, 1, 2), 0, 200));
    }

    @Test
    void appliesShortWaitLimitOnlyToPaxosWhenNodeStopsReplying() {
        List<Wait> second = List.of(new Wait(1, 0, 1_000_000_000));
        Map<Protocol, List<Wait>> waits = Map.of(Protocol.RAFT, second, Protocol.PAXOS, second);
        Findings findings = new Findings();
        new Consensus().checkWaits(new Outage("01-paused-0", NodeFault.PAUSED, Set.of(0), 0, 0, 1, 2), waits, findings);
        assertEquals(
                List.of("BROKEN: 01-paused-0, paxos: a client of another node waited 1000 ms, more than 300"),
                findings.report().stream()
                        .filter(line -> line.startsWith("BROKEN"))
                        .toList());
    }

    @Test
    void rejectsAWaitThatOutlastsAFaultWithoutAGoal() {
        Map<Protocol, List<Wait>> waits = Map.of(Protocol.RAFT, List.of(new Wait(1, 0, 11_000_000_000L)));
        Findings findings = new Findings();
        new Consensus().checkWaits(new Outage("01-loss", NodeFault.LOSS, Set.of(), 0, 0, 1, 2), waits, findings);
        assertEquals(1, findings.exitCode());
    }

    @Test
    void comparesMarksWithLastRead() {
        List<Operation> history = List.of(
                append("a;", 1, new Outcome.Answered(2, Reply.number(2))),
                append("b;", 3, new Outcome.Answered(4, Reply.number(4))),
                append("c;", 5, OPEN),
                append("d;", 6, OPEN),
                append("e;", 7, REFUSED),
                read("a;b;", 8),
                read("b;c;c;e;", 10),
                append("f;", 12, new Outcome.Answered(13, Reply.number(10))));
        assertEquals(new Marks(1, 1, 1), Marks.of("marks", history));
        assertEquals(Marks.NONE, Marks.of("other", history));
    }

    private static Operation append(String mark, long sent, Outcome outcome) {
        return Operation.single("c", sent, outcome, "APPEND", "marks", mark);
    }

    private static Operation read(String text, long sent) {
        return Operation.single("c", sent, new Outcome.Answered(sent + 1, Reply.bulk(text)), "GET", "marks");
    }

    @Test
    void distinguishesRejectionsFromOtherReplies() {
        assertEquals(REFUSED, outcomeOf("CLUSTERDOWN"));
        assertEquals(REFUSED, outcomeOf("EXECABORT"));
        assertEquals(OPEN, outcomeOf("UNKNOWN"));
        assertInstanceOf(Outcome.Answered.class, outcomeOf("ERR"));
    }

    private static Outcome outcomeOf(String code) {
        return RecordingClient.outcomeOf(new Reply.Failure(code, "words"), false, 1);
    }

    @Test
    void treatsNilFromExecAsRejectionOnlyAfterWatch() {
        assertEquals(REFUSED, RecordingClient.outcomeOf(Replies.NULL_ARRAY, true, 1));
        assertInstanceOf(Outcome.Answered.class, RecordingClient.outcomeOf(Replies.NULL_ARRAY, false, 1));
    }

    @Test
    void namesFaults() {
        Consensus consensus = CommandLine.populateCommand(new Consensus(), "--faults=cut-off,killed");
        assertEquals(List.of(NodeFault.CUT_OFF, NodeFault.KILLED), consensus.faults());
    }
}
