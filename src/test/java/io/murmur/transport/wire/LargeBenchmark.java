package io.murmur.transport.wire;

import com.sun.management.ThreadMXBean;
import io.murmur.bytes.ByteChain;
import io.murmur.bytes.ByteSlice;
import io.murmur.leaderless.operation.message.AttemptCount;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.value.OperationId;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.transfer.ChunkReceiver;
import io.murmur.machine.transfer.ChunkSender;
import io.murmur.machine.transfer.Subject;
import io.murmur.machine.transfer.TransferLimits;
import io.murmur.machine.transfer.TransferResult;
import io.murmur.machine.transfer.message.ChunkMessage;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Measures the transfer of large messages: megabytes per second and allocated bytes, as medians of several
/// rounds. Sender and receiver share one thread, without a network. This is a command, not a test. Run it on an
/// otherwise idle machine.
final class LargeBenchmark {

    private static final int ROUNDS = 15;
    private static final long ROUND_BYTES = 256L << 20;
    private static final Now NOW = new Now(0, 0);

    private LargeBenchmark() {}

    /// Keeps sent messages until they are taken.
    private static final class Sent<A> implements Outputs<A> {
        private List<FramedMessage> messages = new ArrayList<>();
        private int answers;

        @Override
        public void send(NodeId to, Message message, int waitsMillis) {
            messages.add(new FramedMessage(message, Timing.NONE));
        }

        @Override
        public void answer(long correlation, A answer) {
            answers++;
        }

        @Override
        public void publish(Message event) {}

        private List<FramedMessage> take() {
            List<FramedMessage> taken = messages;
            messages = new ArrayList<>();
            return taken;
        }
    }

    private interface Carry {
        int one();
    }

    public static void main(String[] arguments) {
        for (int bytes : new int[] {300_000, 1 << 20, 16 << 20}) {
            report("sender and receiver", bytes, machines(bytes));
            report("with encoding and frames", bytes, frames(bytes));
        }
    }

    private static Carry machines(int bytes) {
        ByteSlice message = ByteSlice.ofOwned(new RandomMessages(1).value(bytes).bytes());
        ChunkSender sender = new ChunkSender(TransferLimits.DEFAULT, 1);
        ChunkReceiver receiver = new ChunkReceiver(TransferLimits.DEFAULT, 2);
        NodeId here = new NodeId(1);
        NodeId there = new NodeId(2);
        Sent<TransferResult> fromSender = new Sent<>();
        Sent<TransferResult> fromReceiver = new Sent<>();
        return () -> {
            sender.submit(new Subject(there, 2, 0, 1, bytes, 0), ByteChain.of(message), -1, NOW, fromSender);
            while (!fromSender.messages.isEmpty()) {
                for (FramedMessage framed : fromSender.take()) {
                    receiver.on(here, (ChunkMessage.ToReceiver) framed.message(), NOW, fromReceiver);
                }
                for (FramedMessage framed : fromReceiver.take()) {
                    sender.on(there, (ChunkMessage.ToSender) framed.message(), NOW, fromSender);
                }
            }
            return fromReceiver.answers;
        };
    }

    private static Carry frames(int bytes) {
        var put = new ClientOperation.Put(
                Key.of("k"),
                Mutation.set(new RandomMessages(1).value(bytes)),
                null,
                new OperationId(1, 2),
                AttemptCount.FIRST,
                0);
        FramedMessage message =
                new FramedMessage(new PeerMessage.Forward(1, new PeerMessage.Serial(7, 1), put, 1_000), Timing.NONE);
        LargeMessages here = new LargeMessages(FrameLimits.DEFAULT, TransferLimits.DEFAULT, Frames.SENDER.boot());
        LargeMessages there = new LargeMessages(FrameLimits.DEFAULT, TransferLimits.DEFAULT, Frames.TARGET.boot());
        FrameEncoder encoder = new FrameEncoder(FrameLimits.DEFAULT);
        FrameDecoder decoder = Frames.decoder();
        Sent<TransferResult> fromHere = new Sent<>();
        Sent<TransferResult> fromThere = new Sent<>();
        return () -> {
            here.send(Frames.TARGET, message, NOW, fromHere);
            while (!fromHere.messages.isEmpty()) {
                for (ChunkMessage each : deliver(fromHere, encoder, decoder)) {
                    there.receive(Frames.SENDER.node(), each, NOW, fromThere);
                }
                for (ChunkMessage each : deliver(fromThere, encoder, decoder)) {
                    here.receive(Frames.TARGET.node(), each, NOW, fromHere);
                }
            }
            return fromThere.answers;
        };
    }

    private static List<ChunkMessage> deliver(Sent<TransferResult> from, FrameEncoder encoder, FrameDecoder decoder) {
        List<ChunkMessage> arrived = new ArrayList<>();
        for (Frame frame : encoder.encode(Frames.HEADER, from.take()).frames()) {
            if (decoder.decode(frame) instanceof FrameDecoder.Decoded decoded) {
                decoded.messages().forEach(framed -> arrived.add((ChunkMessage) framed.message()));
            }
        }
        return arrived;
    }

    private static void report(String name, int bytes, Carry carry) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int loops = (int) (ROUND_BYTES / bytes);
        double[] megabytes = new double[ROUNDS];
        long allocated = 0;
        int sink = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            long start = System.nanoTime();
            for (int i = 0; i < loops; i++) {
                sink += carry.one();
            }
            megabytes[round] = loops * (double) bytes * 1_000 / (System.nanoTime() - start);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        Arrays.sort(megabytes);
        System.out.printf(
                Locale.ROOT,
                "%-24s %8d bytes: %6.0f MB/s, %4.2f bytes allocated per byte (%d)%n",
                name,
                bytes,
                megabytes[ROUNDS / 2],
                allocated / ((double) loops * bytes),
                sink & 1);
    }
}
