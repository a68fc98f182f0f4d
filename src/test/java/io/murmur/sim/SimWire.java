package io.murmur.sim;

import io.murmur.cluster.ring.ClusterId;
import io.murmur.leaderless.operation.message.Envelope;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.leaderless.operation.message.EnvelopeCheck;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.transport.wire.EncodedBatch;
import io.murmur.transport.wire.Frame;
import io.murmur.transport.wire.FrameDecoder;
import io.murmur.transport.wire.FrameEncoder;
import io.murmur.transport.wire.FrameHeader;
import io.murmur.transport.wire.FrameLimits;
import io.murmur.transport.wire.FramedMessage;
import io.murmur.transport.wire.Timing;
import java.util.List;

/// Simulates the wire between nodes. Each message is encoded to a frame and decoded again, and its bytes become part
/// of the trace.
final class SimWire {

    /// A message as it arrives.
    ///
    /// @param waitsMillis how much longer the sender waits for a reply
    record Arriving(Envelope envelope, int waitsMillis) {}

    private static final ClusterId CLUSTER = new ClusterId(0, 0x51);

    private final World world;
    private final FrameEncoder encoder = new FrameEncoder(FrameLimits.DEFAULT);

    SimWire(World world) {
        this.world = world;
    }

    /// Returns the bytes of a reply as it would be sent to another node.
    static byte[] bytesOf(Outcome outcome) {
        Peer noPeer = new Peer(new NodeId(0), 0, 0);
        FramedMessage framed = new FramedMessage(new PeerMessage.Forwarded(0, outcome), new Timing(0, 0, 0));
        return new FrameEncoder(FrameLimits.DEFAULT)
                .encode(new FrameHeader(CLUSTER, noPeer, noPeer, 1, 0), List.of(framed))
                .frames()
                .getFirst()
                .bytes();
    }

    Arriving through(Envelope envelope, int waitsMillis) {
        FrameHeader header = new FrameHeader(CLUSTER, envelope.sender(), envelope.target(), 1, 0);
        FramedMessage framed = new FramedMessage(envelope.message(), new Timing(0, 0, waitsMillis));
        EncodedBatch batch = encoder.encode(header, List.of(framed));
        if (batch.frames().size() != 1) {
            throw new IllegalStateException("no frame holds " + envelope);
        }
        Frame frame = batch.frames().getFirst();
        world.trace(frame.bytes());
        // The receiver checks whether the message is meant for it: see SimNode.
        EnvelopeCheck acceptsTarget = new EnvelopeCheck(envelope.target(), Safeguards.ALL);
        if (new FrameDecoder(FrameLimits.DEFAULT, CLUSTER, acceptsTarget).decode(frame)
                instanceof FrameDecoder.Decoded(var read, var messages, _)) {
            FramedMessage message = messages.getFirst();
            return new Arriving(
                    new Envelope(read.sender(), envelope.target(), message.message()),
                    message.timing().remainingMillis());
        }
        throw new IllegalStateException("a frame of " + envelope + " cannot be read");
    }
}
