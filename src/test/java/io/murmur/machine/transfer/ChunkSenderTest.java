package io.murmur.machine.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.murmur.bytes.ByteChain;
import io.murmur.bytes.ByteSlice;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.TransferLimits.Timeouts;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Offered;
import io.murmur.machine.transfer.message.ChunkMessage.Sent;
import io.murmur.machine.transfer.message.ChunkMessage.Stopped;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.machine.transfer.message.TransferId;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the sender of large messages through its inputs and outputs.
class ChunkSenderTest {

    private static final long BOOT = 0xA;
    private static final long PEER_BOOT = 0xB;
    private static final NodeId PEER = new NodeId(2);
    private static final NodeId OTHER = new NodeId(3);
    private static final long MILLI = 1_000_000;

    private ChunkSender sender = new ChunkSender(Limits.SMALL.now(), BOOT);
    private final RecordedOutputs<TransferResult> out = new RecordedOutputs<>();
    private final List<TransferResult.GivenUp> outcomes = new ArrayList<>();
    private long submitted;
    private long nanos = Long.MAX_VALUE - 50 * MILLI;

    private void use(Limits limits) {
        sender = new ChunkSender(limits.now(), BOOT);
    }

    private Now now() {
        return new Now(nanos, 0);
    }

    private List<ChunkMessage> on(NodeId from, ChunkMessage.ToSender message) {
        sender.on(from, message, now(), out);
        return said();
    }

    /// Returns the messages that the sender has sent since the last call.
    private List<ChunkMessage> said() {
        List<ChunkMessage> sent = new ArrayList<>();
        for (Output<TransferResult> output : out.drain()) {
            if (output instanceof Output.Send<TransferResult>(_, var message, _)) {
                sent.add((ChunkMessage) message);
            } else if (output instanceof Output.Answer<TransferResult>(_, var outcome)) {
                outcomes.add((TransferResult.GivenUp) outcome);
            }
        }
        return sent;
    }

    private List<ChunkMessage> submit(NodeId to, int bytes, int remainingMillis) {
        ByteSlice message = ByteSlice.ofOwned(new byte[bytes]);
        var subject = new Subject(to, PEER_BOOT, 0, ++submitted, bytes, 0);
        sender.submit(subject, ByteChain.of(message), remainingMillis, now(), out);
        return said();
    }

    private List<ChunkMessage> submit(int bytes) {
        return submit(PEER, bytes, Offered.UNLIMITED);
    }

    private static TransferId id(long number) {
        return new TransferId(number, BOOT);
    }

    private List<ChunkMessage> granted(long number, int received, int upTo) {
        return on(PEER, new Granted(id(number), received, 0, upTo));
    }

    private List<ChunkMessage> stopped(long number, StopReason reason) {
        return on(PEER, new Stopped(id(number), reason));
    }

    private List<ChunkMessage> after(long millis) {
        nanos += millis * MILLI;
        sender.tick(now(), out);
        return said();
    }

    /// Returns `number:index` for each piece among `messages`.
    private static String pieces(List<ChunkMessage> messages) {
        List<String> pieces = new ArrayList<>();
        for (ChunkMessage message : messages) {
            if (message instanceof Sent sent) {
                pieces.add(sent.transfer().number() + ":" + sent.index());
            }
        }
        return String.join(" ", pieces);
    }

    private void assertGivenUp(GiveUpReason reason, boolean surelyNotDelivered) {
        TransferResult.GivenUp last = outcomes.getLast();
        assertEquals(reason, last.reason());
        assertEquals(surelyNotDelivered, last.surelyNotDelivered());
    }

    @Test
    void offersBeforeItSendsAnything() {
        byte[] bytes = {1, 2, 3};
        var subject = new Subject(PEER, PEER_BOOT, 0, 7, 3, 0);
        int checksum = ByteSlice.ofOwned(bytes).crc32c();
        sender.submit(subject, ByteChain.of(ByteSlice.ofOwned(bytes)), 500, now(), out);
        assertEquals(List.of(new Offered(id(1), PEER_BOOT, 3, 1024, checksum, 500)), said());
    }

    @Test
    void waitsLongerForAFarReceiver() {
        sender.setLinkAllowance(_ -> 450);
        submit(3_000);
        assertEquals(List.of(), after(300));
        assertEquals("1:0 1:1", pieces(granted(1, 0, 2)));
        assertEquals(List.of(), after(549));
        assertEquals("1:0 1:1", pieces(after(1)));
    }

    @Test
    void sendsOnlyGrantedPieces() {
        submit(3_000);
        assertEquals("1:0 1:1", pieces(granted(1, 0, 2)));
        assertEquals("1:2", pieces(granted(1, 1, 3)));
        assertEquals("", pieces(granted(1, 2, 3)));
        granted(1, 3, 3);
        assertEquals(List.of(), outcomes);
        assertFalse(sender.hasWork());
    }

    @Test
    void cutsTheLastPieceToItsLength() {
        submit(2_050);
        List<ChunkMessage> sent = granted(1, 0, 3);
        assertEquals(2, ((Sent) sent.getLast()).piece().length());
    }

    @Test
    void limitsPiecesInFlightPerReceiver() {
        submit(10_000);
        submit(10_000);
        assertEquals("1:0 1:1 1:2 1:3", pieces(granted(1, 0, 4)));
        assertEquals("2:0 2:1 2:2 2:3", pieces(granted(2, 0, 8)));
        assertEquals("1:4", pieces(granted(1, 1, 5)));
        assertEquals(8, sender.inFlightPieces(PEER));
    }

    @Test
    void letsTransfersTakeTurns() {
        use(Limits.SMALL.credit(4, 1));
        submit(4_000);
        submit(2_000);
        assertEquals("1:0", pieces(granted(1, 0, 4)));
        assertEquals("", pieces(granted(2, 0, 2)));
        assertEquals("2:0", pieces(granted(1, 1, 4)));
        assertEquals("1:1", pieces(granted(2, 1, 2)));
        assertEquals("2:1", pieces(granted(1, 2, 4)));
        assertEquals("1:2", pieces(granted(2, 2, 2)));
    }

    @Test
    void resendsUnacknowledgedPieces() {
        submit(6_000);
        granted(1, 0, 4);
        granted(1, 1, 4);
        assertEquals(List.of(), after(99));
        List<ChunkMessage> again = after(1);
        assertInstanceOf(Offered.class, again.getFirst());
        assertEquals("1:1 1:2 1:3", pieces(again));
        assertEquals("1:4", pieces(granted(1, 4, 5)));
    }

    @Test
    void switchesToNextTransferWhenPieceIsNotAcknowledged() {
        use(Limits.SMALL.credit(4, 1));
        submit(1_000);
        submit(1_000);
        assertEquals("1:0", pieces(granted(1, 0, 1)));
        assertEquals("", pieces(granted(2, 0, 1)));
        assertEquals("2:0", pieces(after(100)));
        assertEquals(1, sender.inFlightPieces(PEER));
    }

    @Test
    void doublesRetryDelayWithEachAttempt() {
        submit(1_000);
        List<Long> times = new ArrayList<>();
        for (long millis = 10; millis <= 2_000; millis += 10) {
            for (ChunkMessage message : after(10)) {
                times.add(message instanceof Offered ? millis : -millis);
            }
        }
        assertEquals(List.of(100L, 300L, 700L, -1_500L), times);
        assertGivenUp(GiveUpReason.SILENT, true);
    }

    @Test
    void waitsForCapacityWhileReceiverKeepsReplying() {
        submit(1_000);
        for (int i = 0; i < 100; i++) {
            granted(1, 0, 0);
            assertInstanceOf(Offered.class, after(100).getFirst());
        }
        assertEquals(List.of(), outcomes);
        assertEquals("1:0", pieces(granted(1, 0, 1)));
    }

    @Test
    void abortsTransferAtDeadline() {
        submit(PEER, 1_000, 150);
        granted(1, 0, 0);
        after(100);
        assertEquals(List.of(), outcomes);
        assertEquals(List.of(new Stopped(id(1), StopReason.WITHDRAWN)), after(50));
        assertGivenUp(GiveUpReason.EXPIRED, true);
    }

    @Test
    void includesRemainingTimeInEachOffer() {
        submit(PEER, 1_000, 450);
        assertEquals(350, ((Offered) after(100).getFirst()).remainingMillis());
    }

    @Test
    void abortsTransferWithoutDeadlineAfterItsLifetime() {
        use(Limits.SMALL.timeouts(new Timeouts(100, 1000, 3_000, 2_000)));
        submit(1_000);
        after(2_999);
        assertEquals(List.of(), outcomes);
        after(1);
        assertGivenUp(GiveUpReason.EXPIRED, true);
    }

    @Test
    void reportsCertainNonDeliveryOnlyIfSomePieceWasNeverSent() {
        submit(PEER, 3_000, 500);
        submit(PEER, 3_000, 500);
        granted(1, 0, 2);
        granted(2, 0, 3);
        after(500);
        assertEquals(
                List.of(true, false),
                outcomes.stream()
                        .map(TransferResult.GivenUp::surelyNotDelivered)
                        .toList());
    }

    @Test
    void abortsTransferThatReceiverRejects() {
        submit(1_000);
        submit(1_000);
        stopped(1, StopReason.TOO_LARGE);
        assertGivenUp(GiveUpReason.TOO_LARGE, true);
        stopped(2, StopReason.OTHER_BOOT);
        assertGivenUp(GiveUpReason.RECEIVER_RESTARTED, true);
        assertFalse(sender.hasWork());
    }

    @Test
    void abortsTransferThatReceiverHasLost() {
        submit(1_000);
        granted(1, 0, 1);
        assertEquals(List.of(new Stopped(id(1), StopReason.WITHDRAWN)), stopped(1, StopReason.UNKNOWN_TRANSFER));
        assertGivenUp(GiveUpReason.LOST, false);
        assertEquals(List.of(), stopped(1, StopReason.UNKNOWN_TRANSFER));
    }

    @Test
    void withdrawsUnknownTransfer() {
        var stranger = new Granted(new TransferId(1, 99), 0, 0, 1);
        assertEquals(List.of(new Stopped(stranger.transfer(), StopReason.WITHDRAWN)), on(PEER, stranger));
    }

    @Test
    void ignoresInvalidGrants() {
        submit(3_000);
        assertEquals(List.of(), granted(1, 0, 4));
        assertEquals(List.of(), granted(1, 2, 1));
        assertEquals("1:0", pieces(granted(1, 0, 1)));
    }

    @Test
    void rejectsOversizedMessage() {
        assertEquals(1, submit(20_000).size());
        assertEquals(List.of(), submit(20_001));
        assertGivenUp(GiveUpReason.TOO_LARGE, true);
    }

    @Test
    void rejectsMessageBeyondByteLimit() {
        use(Limits.SMALL.outgoing(new MemoryLimits(50_000, 30_000, 5, 4)));
        submit(20_000);
        submit(10_000);
        assertEquals(List.of(), outcomes);
        submit(1);
        assertGivenUp(GiveUpReason.NO_ROOM, true);
        submit(OTHER, 20_000, -1);
        assertEquals(1, outcomes.size());
        submit(new NodeId(9), 1, -1);
        assertEquals(2, outcomes.size());
    }

    @Test
    void rejectsMessageBeyondTransferLimit() {
        use(Limits.SMALL.outgoing(new MemoryLimits(50_000, 30_000, 5, 4)));
        for (int i = 0; i < 4; i++) {
            submit(1);
        }
        assertEquals(List.of(), outcomes);
        submit(1);
        assertGivenUp(GiveUpReason.NO_ROOM, true);
        submit(OTHER, 1, -1);
        assertEquals(1, outcomes.size());
        submit(OTHER, 1, -1);
        assertEquals(2, outcomes.size());
    }

    @Test
    void freesCapacityWhenTransferCompletes() {
        use(Limits.SMALL.outgoing(new MemoryLimits(20_000, 20_000, 1, 1)));
        submit(1_000);
        granted(1, 0, 1);
        granted(1, 1, 1);
        assertEquals(1, submit(20_000).size());
    }

    @Test
    void allocatesAlmostNothingOnTicks() {
        use(new Limits(TransferLimits.DEFAULT));
        for (int i = 0; i < 50; i++) {
            submit(new NodeId(i % 3), 300_000, -1);
        }
        ThreadMXBean threads = assertInstanceOf(ThreadMXBean.class, ManagementFactory.getThreadMXBean());
        Now now = now();
        sender.tick(now, out);
        long before = threads.getCurrentThreadAllocatedBytes();
        sender.tick(now, out);
        assertTrue(threads.getCurrentThreadAllocatedBytes() - before < 10_000);
    }
}
