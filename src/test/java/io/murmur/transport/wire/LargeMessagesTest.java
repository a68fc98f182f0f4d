package io.murmur.transport.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.ByteSlice;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Output;
import io.murmur.machine.RecordedOutputs;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.transfer.GiveUpReason;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.machine.transfer.TransferResult;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.machine.transfer.message.StopReason;
import io.murmur.machine.transfer.message.TransferId;
import io.murmur.transport.wire.message.MessageKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Transfer of messages that are too large for a single frame.
class LargeMessagesTest {

    private static final Peer A = Frames.SENDER;
    private static final Peer B = Frames.TARGET;
    private static final long MILLI = 1_000_000;

    private LargeMessages atA = new LargeMessages(FrameLimits.DEFAULT, TransferLimits.DEFAULT, A.boot());
    private LargeMessages atB = new LargeMessages(FrameLimits.DEFAULT, TransferLimits.DEFAULT, B.boot());
    private final RecordedOutputs<TransferResult> out = new RecordedOutputs<>();
    private final List<TransferResult> results = new ArrayList<>();
    private long nanos;

    private Now now() {
        return new Now(nanos, 0);
    }

    private static Message held(long correlation, int bytes) {
        Dot dot = new Dot(new ActorId(new NodeId(1), 2), 3);
        var sibling = new Sibling(dot, 1, new OperationId(1, 2), new RandomMessages(bytes).value(bytes));
        return new ReplicaReply.Held(correlation, StoredObject.of(VersionVector.of(dot), List.of(sibling)));
    }

    private static FramedMessage forward(int bytes, Timing timing) {
        var put = new ClientOperation.Put(
                Key.of("k"),
                Mutation.set(new RandomMessages(bytes).value(bytes)),
                null,
                new OperationId(1, 2),
                AttemptCount.FIRST,
                0);
        return new FramedMessage(new PeerMessage.Forward(77, new PeerMessage.Serial(7, 1), put, 1_000), timing);
    }

    /// Encodes the messages sent since the last call into frames, and returns them as decoded by the receiver.
    private List<ChunkMessage> receiveSent() {
        List<FramedMessage> sent = new ArrayList<>();
        for (Output<TransferResult> output : out.drain()) {
            if (output instanceof Output.Send<TransferResult>(_, var message, _)) {
                sent.add(new FramedMessage(message, Timing.NONE));
            } else if (output instanceof Output.Answer<TransferResult>(_, var result)) {
                results.add(result);
            }
        }
        List<ChunkMessage> arrived = new ArrayList<>();
        for (Frame frame : Frames.encode(sent)) {
            Frames.decode(frame).messages().forEach(framed -> arrived.add((ChunkMessage) framed.message()));
        }
        return arrived;
    }

    private void exchangeAll() {
        List<ChunkMessage> toB = receiveSent();
        while (!toB.isEmpty()) {
            toB.forEach(message -> atB.receive(A.node(), message, now(), out));
            nanos += MILLI;
            receiveSent().forEach(message -> atA.receive(B.node(), message, now(), out));
            nanos += MILLI;
            toB = receiveSent();
        }
    }

    private TransferResult.Arrived arrived() {
        return assertInstanceOf(TransferResult.Arrived.class, results.getLast());
    }

    private void assertForwardGivenUp(GiveUpReason reason) {
        var givenUp = assertInstanceOf(TransferResult.GivenUp.class, results.getFirst());
        assertEquals(1, results.size());
        assertEquals(MessageKind.FORWARD.tag(), givenUp.subject().tag());
        assertEquals(77, givenUp.subject().correlation());
        assertEquals(reason, givenUp.reason());
        assertTrue(givenUp.surelyNotDelivered());
    }

    @Test
    void transfersMessagesTooLargeForAFrame() {
        for (int bytes : new int[] {240 * 1024, 300_000, 1 << 20, 5 << 20}) {
            FramedMessage large = new FramedMessage(held(bytes, bytes), new Timing(150, 12, Timing.UNLIMITED));
            EncodedBatch batch = new FrameEncoder(FrameLimits.DEFAULT).encode(Frames.HEADER, List.of(large));
            assertEquals(List.of(large), batch.oversized());
            atA.send(B, large, now(), out);
            exchangeAll();
            assertEquals(large, LargeMessages.decode(arrived()));
        }
        assertEquals(4, results.size());
        assertFalse(atA.hasWork() || atB.hasWork());
    }

    @Test
    void subtractsTheTransferTimeFromTheRemainingTime() {
        atA.send(B, forward(400_000, new Timing(150, 12, 900)), now(), out);
        List<ChunkMessage> offered = receiveSent();
        atB.receive(A.node(), offered.getFirst(), now(), out);
        nanos += 250 * MILLI;
        receiveSent().forEach(message -> atA.receive(B.node(), message, now(), out));
        exchangeAll();
        Timing timing = LargeMessages.decode(arrived()).timing();
        assertEquals(new Timing(150, 12, timing.remainingMillis()), timing);
        assertTrue(timing.remainingMillis() <= 650 && timing.remainingMillis() >= 600, timing.toString());
    }

    @Test
    void reportsATooLargeMessageAtOnce() {
        atA.send(B, forward(40 << 20, Timing.NONE), now(), out);
        assertEquals(List.of(), receiveSent());
        assertForwardGivenUp(GiveUpReason.TOO_LARGE);
    }

    @Test
    void reportsAnExpiredTransfer() {
        atA.send(B, forward(300_000, new Timing(0, 0, 100)), now(), out);
        receiveSent();
        nanos += 100 * MILLI;
        atA.tick(now(), out);
        receiveSent();
        assertForwardGivenUp(GiveUpReason.EXPIRED);
    }

    @Test
    void ignoresAMessageThatIsAlreadyBeingTransferred() {
        atA.send(B, forward(300_000, new Timing(0, 0, 900)), now(), out);
        atA.send(B, forward(300_000, new Timing(200, 0, 700)), now(), out);
        assertEquals(1, receiveSent().size());
        atA.send(B, forward(300_001, Timing.NONE), now(), out);
        atA.send(new Peer(new NodeId(5), 1, 1), forward(300_000, Timing.NONE), now(), out);
        atA.send(B, new FramedMessage(held(78, 300_000), Timing.NONE), now(), out);
        assertEquals(3, receiveSent().size());
    }

    @Test
    void transfersSameMessageAgainAfterTransferEnds() {
        for (int i = 1; i <= 2; i++) {
            atA.send(B, forward(300_000, Timing.NONE), now(), out);
            exchangeAll();
            assertEquals(i, results.size());
            atA.send(B, forward(40 << 20, Timing.NONE), now(), out);
            receiveSent();
            assertInstanceOf(TransferResult.GivenUp.class, results.removeLast());
        }
    }

    @Test
    void refusesATransferToAnEarlierProcess() {
        atA.send(new Peer(B.node(), B.incarnation(), 99), forward(300_000, Timing.NONE), now(), out);
        exchangeAll();
        assertForwardGivenUp(GiveUpReason.RECEIVER_RESTARTED);
    }

    @Test
    void releasesMemoryOfStalledTransfers() {
        atA.send(B, forward(300_000, Timing.NONE), now(), out);
        receiveSent().forEach(message -> atB.receive(A.node(), message, now(), out));
        assertTrue(atB.hasWork());
        nanos += 10_000 * MILLI;
        atB.tick(now(), out);
        assertFalse(atB.hasWork());
    }

    @Test
    void releasesMemoryOfWithdrawnTransfers() {
        atA.send(B, forward(300_000, Timing.NONE), now(), out);
        receiveSent().forEach(message -> atB.receive(A.node(), message, now(), out));
        var withdrawn = new ChunkMessage.Stopped(new TransferId(1, A.boot()), StopReason.WITHDRAWN);
        atB.receive(A.node(), withdrawn, now(), out);
        assertFalse(atB.hasWork());
    }

    private static String unreadable(ByteSlice section) {
        var arrived = new TransferResult.Arrived(A.node(), section, -1);
        return String.valueOf(assertThrows(MalformedBytes.class, () -> LargeMessages.decode(arrived))
                .getMessage());
    }

    private static ByteSlice section(int length, int tag, int flags, byte[] rest) {
        return ByteSlice.ofOwned(
                new BytesWriter(64).i32(length).u8(tag).u8(flags).raw(rest).toByteArray());
    }

    @Test
    void reportsMalformedMessages() {
        assertTrue(unreadable(ByteSlice.ofOwned(new byte[3])).contains("end too early"));
        assertTrue(unreadable(section(9, 19, 1, new byte[3])).contains("claims 9"));
        assertTrue(unreadable(section(5, 200, 1, new byte[3])).contains("tag 200"));
        assertTrue(unreadable(section(5, 19, 4, new byte[3])).contains("flags 4"));
        assertTrue(unreadable(section(5, 19, 1, new byte[3])).contains("end too early"));
        BytesWriter stopped =
                new BytesWriter(64).varint(0).varint(0).i64(1).i64(2).u8(1);
        assertTrue(unreadable(section(2 + stopped.size(), 51, 1, stopped.toByteArray()))
                .contains("piece itself"));
    }

    @Test
    void refusesAPieceSizeTooLargeForAFrame() {
        FrameLimits frames = new FrameLimits(64 * 1024, 10);
        String sentence = assertThrows(
                        IllegalArgumentException.class, () -> new LargeMessages(frames, TransferLimits.DEFAULT, 1))
                .getMessage();
        assertEquals("murmur.transfer.piece-bytes is 65536; it must be at most 65280 to fit into a frame", sentence);
        FrameLimits enough = new FrameLimits(64 * 1024 + 256, 10);
        LargeMessages tight = new LargeMessages(enough, TransferLimits.DEFAULT, A.boot());
        tight.send(B, forward(300_000, new Timing(1, 1, 1 << 30)), now(), out);
        receiveSent().forEach(message -> atB.receive(A.node(), message, now(), out));
        receiveSent().forEach(message -> tight.receive(B.node(), message, now(), out));
        List<FramedMessage> pieces = receiveSent().stream()
                .map(piece -> new FramedMessage(piece, new Timing(1 << 30, 1 << 30, 1 << 30)))
                .toList();
        assertEquals(4, pieces.size());
        assertEquals(
                List.of(),
                new FrameEncoder(enough).encode(Frames.HEADER, pieces).oversized());
    }

    @Test
    void transfersOneOversizedMessageAtATimeBesideOthers() {
        TransferLimits usual = TransferLimits.DEFAULT;
        var memory = new TransferLimits.MemoryLimits(400_000, 400_000, 4, 4);
        var limits = new TransferLimits(
                        usual.pieceBytes(), 400_000, usual.credit(), memory, memory, 4, 4, usual.timeouts())
                .forHeap(6 << 20);
        atA = new LargeMessages(FrameLimits.DEFAULT, limits, A.boot());
        atB = new LargeMessages(FrameLimits.DEFAULT, limits, B.boot());
        FramedMessage oversized = new FramedMessage(held(1, 900_000), Timing.NONE);

        atA.send(B, oversized, now(), out);
        atA.send(B, forward(900_000, Timing.NONE), now(), out);
        atA.send(B, new FramedMessage(held(2, 300_000), Timing.NONE), now(), out);
        exchangeAll();

        assertEquals(
                GiveUpReason.NO_ROOM,
                assertInstanceOf(TransferResult.GivenUp.class, results.getFirst())
                        .reason());
        assertInstanceOf(TransferResult.Arrived.class, results.get(1));
        assertEquals(oversized, LargeMessages.decode(arrived()));
    }

    @Test
    void aRequestWaitsOnlyWhileItsReplyIsArriving() {
        var requests = new RequestSender(500, 1, new DialogueTable(1).open());
        requests.send(A.node(), new SyncRequest.ShowKey(7, 0, Key.of("k")), now(), new RecordedOutputs<>());
        atA.send(B, new FramedMessage(held(7, 900_000), Timing.NONE), now(), out);
        receiveSent().forEach(offer -> atB.receive(A.node(), offer, now(), out));
        receiveSent().forEach(grant -> atA.receive(B.node(), grant, now(), out));
        receiveSent().forEach(piece -> atB.receive(A.node(), piece, now(), out));

        nanos += 60_000 * MILLI;
        atB.forEachArrivingReply((from, reply) -> assertFalse(requests.acceptReply(from, reply)));
        assertTrue(requests.isWaiting(now()));
        nanos += 60_000 * MILLI;
        assertFalse(requests.isWaiting(now()));
    }
}
