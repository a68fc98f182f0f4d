package io.murmur.consensus.paxos;

import static io.murmur.consensus.paxos.PlayedGroup.A;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.consensus.group.caller.Departure;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Safeguards;
import io.murmur.machine.trace.Span;
import io.murmur.machine.trace.Stage;
import io.murmur.resp.Replies;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests how a caller fits the times that a proposer reports into the time that it has measured itself. Any excess
/// would appear as a negative `door-return`. The tests write the proposer's replies themselves.
final class PaxosBreakdownTest {

    private static final long MILLI = 1_000_000;
    private static final long MICROS_PER_MILLI = 1_000;
    private static final int TIMEOUT_MILLIS = 10_000;

    private final PlayedGroup group = new PlayedGroup(Safeguards.ALL);
    private final PlayedCaller caller = new PlayedCaller(group);

    @BeforeEach
    void holdCommands() {
        group.hold(sent -> sent.message() instanceof GroupMessage.Submit);
        caller.hearAll();
    }

    /// A busy proposer assumes that the command has waited in its socket since its last batch began.
    @Test
    void takesTheExcessFromTheEstimatedQueueTime() {
        long id = caller.submit(TIMEOUT_MILLIS, "INCR", "k");
        caller.pass(100);

        replyToFirstAttempt(160, 1, 10, 30);

        assertEquals(served(100, 59, 1, 0, 10, 30), caller.traceOf(id));
    }

    @Test
    void shortensTheRoundsOfAProposerWhoseClockRunsFast() {
        long id = caller.submit(TIMEOUT_MILLIS, "INCR", "k");
        caller.pass(100);

        replyToFirstAttempt(103, 1, 40, 61);

        assertEquals(served(100, 0, 1, 0, 40, 59), caller.traceOf(id));
    }

    @Test
    void excludesTimeBeforeSendingFromLinkTime() {
        Departure departure = new Departure();
        caller.departure = departure;
        long id = caller.submit(TIMEOUT_MILLIS, "INCR", "k");
        caller.pass(30);
        departure.markSent(group.now().nanos());
        caller.pass(70);

        replyToFirstAttempt(50, 1, 10, 30);

        assertEquals(served(50, 9, 1, 20, 10, 30), caller.traceOf(id));
    }

    @Test
    void keepsTheRoundsOfAnEarlierAttemptOfARead() {
        long id = caller.submit(TIMEOUT_MILLIS, "GET", "k");
        caller.pass(1_100);
        assertEquals(2, attempts().size());

        replyToFirstAttempt(1_150, 1, 500, 550);

        assertEquals(served(1_100, 49, 1, 0, 500, 550), caller.traceOf(id));
    }

    private List<GroupMessage.AttemptId> attempts() {
        return group.sent.stream()
                .map(PlayedGroup.Sent::message)
                .filter(GroupMessage.Submit.class::isInstance)
                .map(message -> ((GroupMessage.Submit) message).attemptId())
                .toList();
    }

    /// All times are in milliseconds.
    private void replyToFirstAttempt(long total, long ran, long prepare, long accept) {
        caller.receive(
                A,
                new GroupMessage.Decided(
                        attempts().getFirst(),
                        Replies.OK,
                        total * MICROS_PER_MILLI,
                        ran * MICROS_PER_MILLI,
                        0,
                        prepare * MICROS_PER_MILLI,
                        accept * MICROS_PER_MILLI));
    }

    /// All times are in milliseconds.
    private static Served served(long total, long queued, long ran, long link, long prepare, long accept) {
        List<Span> rounds =
                List.of(new Span(Stage.PREPARE, A, prepare * MILLI), new Span(Stage.ACCEPT, A, accept * MILLI));
        return new Served(A, total * MILLI, queued * MILLI, ran * MILLI, link * MILLI, rounds);
    }
}
