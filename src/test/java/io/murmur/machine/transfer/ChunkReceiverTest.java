package io.murmur.machine.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.bytes.ByteSlice;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.transfer.TransferLimits.MemoryLimits;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.ChunkMessage.Granted;
import io.murmur.machine.transfer.message.ChunkMessage.Offered;
import io.murmur.machine.transfer.message.ChunkMessage.Sent;
import io.murmur.machine.transfer.message.ChunkMessage.Stopped;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.machine.transfer.message.TransferId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests the receiver of large messages through its inputs and outputs.
class ChunkReceiverTest {

    private static final long BOOT = 0xB;
    private static final NodeId PEER = new NodeId(1);
    private static final NodeId OTHER = new NodeId(3);
    private static final long MILLI = 1_000_000;

    private ChunkReceiver receiver = new ChunkReceiver(Limits.SMALL.now(), BOOT);
    private final RecordedOutputs<TransferResult> out = new RecordedOutputs<>();
    private final List<TransferResult.Arrived> taken = new ArrayList<>();
    private long nanos = Long.MAX_VALUE - 50 * MILLI;

    private void use(Limits limits) {
        receiver = new ChunkReceiver(limits.now(), BOOT);
    }

    private List<ChunkMessage> on(NodeId from, ChunkMessage.ToReceiver message) {
        receiver.on(from, message, new Now(nanos, 0), out);
        return said();
    }

    /// Returns the messages that the receiver has sent since the last call.
    private List<ChunkMessage> said() {
        List<ChunkMessage> sent = new ArrayList<>();
        for (Output<TransferResult> output : out.drain()) {
            if (output instanceof Output.Send<TransferResult>(_, var message, _)) {
                sent.add((ChunkMessage) message);
            } else if (output instanceof Output.Answer<TransferResult>(_, var assembled)) {
                taken.add((TransferResult.Arrived) assembled);
            }
        }
        return sent;
    }

    private List<ChunkMessage> after(long millis) {
        nanos += millis * MILLI;
        receiver.tick(new Now(nanos, 0), out);
        return said();
    }

    private static TransferId id(long number) {
        return new TransferId(number, 0xA);
    }

    private static ByteSlice message(int bytes) {
        return TransferWorld.messageOf(bytes, bytes);
    }

    private static Offered offer(long number, int bytes, int remainingMillis) {
        return new Offered(id(number), BOOT, bytes, 1024, message(bytes).crc32c(), remainingMillis);
    }

    private List<ChunkMessage> offered(NodeId from, long number, int bytes) {
        return on(from, offer(number, bytes, Offered.UNLIMITED));
    }

    private List<ChunkMessage> offered(long number, int bytes) {
        return offered(PEER, number, bytes);
    }

    private List<ChunkMessage> sent(long number, int bytes, int index) {
        int from = index * 1024;
        ByteSlice piece = message(bytes).slice(from, Math.min(1024, bytes - from));
        return on(PEER, new Sent(id(number), index, piece));
    }

    private static List<ChunkMessage> granted(long number, int received, int upTo) {
        return granted(number, received, 0, upTo);
    }

    private static List<ChunkMessage> granted(long number, int received, long beyond, int upTo) {
        return List.of(new Granted(id(number), received, beyond, upTo));
    }

    private static List<ChunkMessage> stopped(long number, StopReason reason) {
        return List.of(new Stopped(id(number), reason));
    }

    /// Returns the memory that is reserved for messages.
    private long held() {
        return receiver.transfers().stream()
                .filter(Incoming::isAdmitted)
                .mapToLong(Incoming::bytes)
                .sum();
    }

    private long allocated() {
        return receiver.transfers().stream().mapToLong(Incoming::allocatedBytes).sum();
    }

    @Test
    void grantsAWindowThatMovesWithTheFirstMissingPiece() {
        assertEquals(granted(1, 0, 4), offered(1, 6_000));
        assertEquals(granted(1, 1, 5), sent(1, 6_000, 0));
        assertEquals(granted(1, 1, 0b10, 5), sent(1, 6_000, 3));
        assertEquals(granted(1, 2, 0b1, 6), sent(1, 6_000, 1));
        assertEquals(granted(1, 4, 6), sent(1, 6_000, 2));
    }

    @Test
    void deliversMessageWhosePiecesArriveOutOfOrder() {
        offered(1, 3_500);
        for (int index : new int[] {3, 1, 0, 1}) {
            sent(1, 3_500, index);
        }
        assertEquals(List.of(), taken);
        assertEquals(granted(1, 4, 4), sent(1, 3_500, 2));
        assertEquals(List.of(new TransferResult.Arrived(PEER, message(3_500), Offered.UNLIMITED)), taken);
        assertEquals(0, held());
    }

    @Test
    void deliversMessageOnceDespiteDuplicatePieces() {
        offered(1, 1_500);
        sent(1, 1_500, 0);
        sent(1, 1_500, 1);
        assertEquals(granted(1, 2, 2), offered(1, 1_500));
        assertEquals(granted(1, 2, 2), sent(1, 1_500, 0));
        assertEquals(granted(1, 2, 2), sent(1, 1_500, 1));
        assertEquals(1, taken.size());
        on(PEER, new Stopped(id(1), StopReason.WITHDRAWN));
        assertEquals(granted(1, 2, 2), sent(1, 1_500, 1));
    }

    @Test
    void mayDeliverMessageTwiceAfterForgettingTransfer() {
        use(Limits.SMALL.remembering(10, 1));
        for (long number : new long[] {1, 2, 1}) {
            offered(number, 1_000);
            sent(number, 1_000, 0);
        }
        assertEquals(3, taken.size());
    }

    @Test
    void rejectsDamagedMessage() {
        on(PEER, new Offered(id(1), BOOT, 1_000, 1024, message(1_000).crc32c() + 1, -1));
        assertEquals(stopped(1, StopReason.DAMAGED), sent(1, 1_000, 0));
        assertEquals(List.of(), taken);
        assertEquals(0, held());
        assertEquals(stopped(1, StopReason.DAMAGED), offered(1, 1_000));
    }

    @Test
    void rejectsOfferForAnotherBoot() {
        assertEquals(stopped(1, StopReason.OTHER_BOOT), on(PEER, new Offered(id(1), BOOT + 1, 1_000, 1024, 0, -1)));
        assertFalse(receiver.hasWork());
    }

    @Test
    void rejectsOversizedMessage() {
        assertEquals(granted(1, 0, 4), offered(1, 20_000));
        assertEquals(stopped(2, StopReason.TOO_LARGE), offered(2, 20_001));
    }

    @Test
    void rejectsPieceOfUnknownTransfer() {
        assertEquals(stopped(1, StopReason.UNKNOWN_TRANSFER), sent(1, 1_000, 0));
    }

    @Test
    void ignoresInvalidPieces() {
        offered(1, 6_000);
        assertEquals(List.of(), on(PEER, new Sent(id(1), 6, message(1_024))));
        assertEquals(List.of(), on(PEER, new Sent(id(1), 0, message(1_000))));
        assertEquals(List.of(), on(PEER, new Sent(id(1), -1, message(1_024))));
        assertEquals(List.of(), on(PEER, new Sent(id(1), Integer.MAX_VALUE, message(1_024))));
        assertEquals(0, allocated());
    }

    @Test
    void limitsBytesPerSender() {
        offered(1, 20_000);
        offered(2, 20_000);
        assertEquals(granted(3, 0, 0), offered(3, 1));
        assertEquals(granted(4, 0, 1), offered(OTHER, 4, 1));
        assertEquals(40_001, held());
    }

    @Test
    void limitsTotalBytesOfAllSenders() {
        offered(1, 20_000);
        offered(2, 20_000);
        offered(OTHER, 3, 19_999);
        assertEquals(granted(4, 0, 0), offered(new NodeId(5), 4, 2));
        assertEquals(59_999, held());
    }

    @Test
    void limitsNumberOfTransfers() {
        use(Limits.SMALL.incoming(new MemoryLimits(60_000, 40_000, 3, 2)));
        offered(1, 10);
        offered(2, 10);
        assertEquals(granted(3, 0, 0), offered(3, 10));
        assertEquals(granted(4, 0, 1), offered(OTHER, 4, 10));
        assertEquals(granted(5, 0, 0), offered(OTHER, 5, 10));
    }

    @Test
    void limitsNumberOfWaitingOffers() {
        use(Limits.SMALL.outgoing(new MemoryLimits(100_000, 60_000, 2, 2)).remembering(2, 50));
        offered(1, 20_000);
        offered(2, 20_000);
        offered(3, 10);
        offered(4, 10);
        assertEquals(granted(5, 0, 0), offered(5, 10));
        assertEquals(4, receiver.transfers().size());
        assertEquals(granted(4, 0, 0), offered(4, 10));
    }

    @Test
    void smallOffersDoNotOvertakeWaitingLargeOffer() {
        offered(1, 20_000);
        offered(2, 15_000);
        offered(OTHER, 3, 20_000);
        assertEquals(granted(4, 0, 0), offered(new NodeId(5), 4, 19_000));
        assertEquals(granted(5, 0, 0), offered(new NodeId(6), 5, 10));
        on(PEER, new Stopped(id(2), StopReason.WITHDRAWN));
        assertEquals(59_010, held());
    }

    private void withdraw(NodeId from, long number, long nextAdmitted) {
        List<ChunkMessage> said = on(from, new Stopped(id(number), StopReason.WITHDRAWN));
        assertEquals(granted(nextAdmitted, 0, 1), said);
    }

    @Test
    void grantsCapacityFirstToSenderThatUsesLeast() {
        use(Limits.SMALL.incoming(new MemoryLimits(60_000, 40_000, 2, 2)));
        offered(1, 10);
        offered(OTHER, 2, 10);
        offered(3, 10);
        offered(OTHER, 4, 10);
        offered(new NodeId(5), 5, 10);
        withdraw(OTHER, 2, 4);
        withdraw(OTHER, 4, 5);
        withdraw(PEER, 1, 3);
    }

    @Test
    void senderAtItsLimitDoesNotBlockOthers() {
        offered(1, 20_000);
        offered(2, 20_000);
        offered(3, 20_000);
        assertEquals(granted(4, 0, 4), offered(OTHER, 4, 20_000));
        assertEquals(List.of(new Granted(id(3), 0, 0, 4)), on(PEER, new Stopped(id(1), StopReason.WITHDRAWN)));
    }

    @Test
    void dropsSilentTransferAndReportsIt() {
        offered(1, 3_000);
        sent(1, 3_000, 0);
        after(1_999);
        assertEquals(3_000, held());
        sent(1, 3_000, 0);
        after(1_999);
        assertEquals(3_000, held());
        after(1);
        assertEquals(0, held());
        assertEquals(0, allocated());
        assertEquals(stopped(1, StopReason.UNKNOWN_TRANSFER), sent(1, 3_000, 1));
        assertEquals(stopped(1, StopReason.UNKNOWN_TRANSFER), offered(1, 3_000));
    }

    @Test
    void grantsWaitingOfferWhenOtherTransfersTimeOut() {
        offered(1, 20_000);
        offered(2, 20_000);
        after(1_500);
        offered(3, 5_000);
        assertEquals(granted(3, 0, 4), after(500));
    }

    @Test
    void dropsWithdrawnTransfer() {
        offered(1, 3_000);
        assertEquals(List.of(), on(PEER, new Stopped(id(1), StopReason.WITHDRAWN)));
        assertFalse(receiver.hasWork());
        assertEquals(List.of(), on(PEER, new Stopped(id(1), StopReason.WITHDRAWN)));
    }

    @Test
    void allocatesNoBufferBeforeFirstPiece() {
        offered(1, 20_000);
        assertEquals(0, allocated());
        sent(1, 20_000, 0);
        assertEquals(20_000, allocated());
    }

    @Test
    void subtractsTransferDurationFromRemainingTime() {
        on(PEER, offer(1, 1_500, 1_000));
        nanos += 400 * MILLI;
        on(PEER, offer(1, 1_500, 600));
        sent(1, 1_500, 0);
        sent(1, 1_500, 1);
        assertEquals(600, taken.getFirst().remainingMillis());
    }

    @Test
    void reportsZeroRemainingTimeAfterDeadline() {
        on(PEER, offer(1, 1_000, 100));
        nanos += 200 * MILLI;
        sent(1, 1_000, 0);
        assertEquals(0, taken.getFirst().remainingMillis());
    }
}
