package io.murmur.leaderless.antientropy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests when a request to a node of a linked cluster is sent again.
final class RequestSenderTest {

    private static final NodeId PEER = new NodeId(0xB);

    private final RequestSender requests = new RequestSender(1_000, 2, new DialogueTable(7).open(), PEER);
    private final SyncRequest request = new SyncRequest.SendMissing(requests.nextCorrelation(), List.of(), 100);
    private final RecordedOutputs<ExchangeNotice> out = new RecordedOutputs<>();
    private Now now = new Now(0, 0);

    /// Returns the requests that are sent during this time.
    private List<SyncRequest> pass(int seconds) {
        for (int tick = 0; tick < 10 * seconds; tick++) {
            now = new Now(now.nanosAfterMillis(100), 0);
            requests.tick(now, out);
        }
        return out.drain().stream()
                .map(output -> (SyncRequest)
                        assertInstanceOf(Output.Send.class, output).message())
                .toList();
    }

    private void answer(SyncRequest probe) {
        assertFalse(requests.acceptReply(PEER, new SyncReply.ClocksShown(probe.correlation(), List.of())));
    }

    @Test
    void waitsForAQueuedReplyHoweverLongItTakes() {
        requests.send(PEER, request, now, out);
        List<SyncRequest> sent = pass(3_600);
        assertEquals(1, sent.stream().filter(request::equals).count());
        assertNull(requests.failure(now));

        // The relay lets the probe's reply overtake the large one.
        answer(sent.getLast());
        assertEquals(List.of(), pass(5));
        assertTrue(requests.acceptReply(PEER, new SyncReply.MissingSent(request.correlation(), List.of(), List.of())));
        assertEquals(List.of(), pass(60));
    }

    @Test
    void retriesOnlyAfterAProbeOfTheSameAttemptWasAnswered() {
        requests.send(PEER, request, now, out);
        SyncRequest first = pass(1).getLast();
        answer(first);
        assertEquals(List.of(request), pass(2));

        answer(first);
        List<SyncRequest> later = pass(60);
        assertFalse(later.contains(request));
        assertNull(requests.failure(now));

        answer(later.getLast());
        assertEquals(List.of(), pass(10));
        assertEquals("no reply arrived", requests.failure(now));
    }

    @Test
    void requestToAnotherNodeHasAPlainTimeout() {
        requests.send(new NodeId(0xA), request, now, out);
        assertEquals(List.of(request, request), pass(10));
    }
}
