package io.murmur.lab.proxy;

import io.murmur.transport.wire.FrameOutline;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/// Forwards one connection from the node that opened it (the source) to another node (the target), with one thread
/// for each direction.
///
/// While the link is cut, the relay drops whole messages and keeps the connection open. Both kinds of connection
/// tolerate that, and no message sent during the cut arrives later. Messages pass without delay while the source is
/// unknown, which is only before its first heartbeat.
final class Relay {

    /// The longest queue of a link with limited bandwidth. Beyond it, the relay stops reading, so that the sender
    /// blocks as it would on a full TCP window.
    private static final long QUEUE_NANOS_MAX = 2_000_000_000;

    private final FaultProxy proxy;
    private final Framing framing;
    private final int targetNode;
    private final Socket sourceSocket;
    private final Socket targetSocket = new Socket();
    private volatile int sourceNode = Senders.UNKNOWN;

    /// @param sourceSocket the connection from the source node
    Relay(FaultProxy proxy, Framing framing, int targetNode, Socket sourceSocket) {
        this.proxy = proxy;
        this.framing = framing;
        this.targetNode = targetNode;
        this.sourceSocket = sourceSocket;
    }

    /// Connects to the port on which the target node listens, and forwards until either side closes.
    void run(int port) {
        try {
            targetSocket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            targetSocket.setTcpNoDelay(true);
            sourceSocket.setTcpNoDelay(true);
            targetSocket.getOutputStream().write(sourceSocket.getInputStream().readNBytes(framing.greetingBytes()));
        } catch (IOException notListening) {
            close();
            return;
        }
        FaultProxy.startThread(() -> forward(targetSocket, sourceSocket, false));
        forward(sourceSocket, targetSocket, true);
    }

    private void forward(Socket source, Socket sink, boolean isFromSource) {
        DelayLine delayLine = new DelayLine(sink, this::close, proxy.delayError());
        RandomGenerator random = new SplittableRandom();
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(source.getInputStream()));
            while (true) {
                forwardMessage(framing.read(in), isFromSource, delayLine, random);
            }
        } catch (IOException ended) {
            // The end of the stream is delayed like a message, so that it does not overtake queued ones.
            delayLine.closeAfter(quality(isFromSource).delayNanos(0, random));
        }
    }

    private void forwardMessage(byte[] message, boolean isFromSource, DelayLine delayLine, RandomGenerator random)
            throws IOException {
        FrameOutline frame = framing.frameIn(message);
        int sender = isFromSource ? proxy.senders().identify(frame, framing.processIdOf(message)) : Senders.UNKNOWN;
        if (sender != Senders.UNKNOWN) {
            sourceNode = sender;
        }
        LinkQuality quality = quality(isFromSource);
        if (quality.isCut()) {
            return;
        }
        long queuedNanos = occupyLink(isFromSource, message.length);
        if (frame != null && sender != Senders.UNKNOWN) {
            proxy.report(new Transit(sender, targetNode, message.length, frame.kinds(), queuedNanos));
        }
        delayLine.send(message, queuedNanos + quality.delayNanos(message.length, random));
        LockSupport.parkNanos(queuedNanos - QUEUE_NANOS_MAX);
    }

    private long occupyLink(boolean isFromSource, int bytes) {
        int knownSource = sourceNode;
        if (knownSource == Senders.UNKNOWN) {
            return 0;
        }
        Bottleneck link =
                isFromSource ? proxy.bottleneck(knownSource, targetNode) : proxy.bottleneck(targetNode, knownSource);
        return link.occupy(bytes, System.nanoTime());
    }

    private LinkQuality quality(boolean isFromSource) {
        int knownSource = sourceNode;
        if (knownSource == Senders.UNKNOWN) {
            return LinkQuality.PERFECT;
        }
        return isFromSource ? proxy.quality(knownSource, targetNode) : proxy.quality(targetNode, knownSource);
    }

    void close() {
        FaultProxy.closeQuietly(sourceSocket);
        FaultProxy.closeQuietly(targetSocket);
        proxy.removeRelay(this);
    }
}
