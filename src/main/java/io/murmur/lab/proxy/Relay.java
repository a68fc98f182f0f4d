package io.murmur.lab.proxy;

import io.murmur.wire.FrameOutline;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Forwards one connection from the node that opened it (the source) to another node (the target), with one thread
/// for each direction.
///
/// While the link is cut, the relay drops whole messages and keeps the connection open. Both kinds of connection
/// tolerate that, and no message sent during the cut arrives later. Messages pass without delay while the source is
/// unknown, which is only before its first heartbeat.
final class Relay {

    private final FaultProxy proxy;
    private final Framing framing;
    private final int callee;
    private final Socket front;
    private final Socket back = new Socket();
    private volatile int caller = Senders.UNKNOWN;

    /// @param front the connection from the source node
    Relay(FaultProxy proxy, Framing framing, int callee, Socket front) {
        this.proxy = proxy;
        this.framing = framing;
        this.callee = callee;
        this.front = front;
    }

    /// Connects to the port on which the target node listens, and forwards until either side closes.
    void run(int port) {
        try {
            back.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            back.setTcpNoDelay(true);
            front.setTcpNoDelay(true);
            back.getOutputStream().write(front.getInputStream().readNBytes(framing.greetingBytes()));
        } catch (IOException notListening) {
            close();
            return;
        }
        FaultProxy.startThread(() -> forward(back, front, false));
        forward(front, back, true);
    }

    private void forward(Socket source, Socket sink, boolean isFromCaller) {
        DelayLine line = new DelayLine(sink, this::close);
        RandomGenerator random = new SplittableRandom();
        try {
            DataInputStream in = new DataInputStream(new BufferedInputStream(source.getInputStream()));
            while (true) {
                pass(framing.read(in), isFromCaller, line, random);
            }
        } catch (IOException ended) {
            // The end of the stream is delayed like a message, so that it does not overtake queued ones.
            line.end(quality(isFromCaller).delayNanos(0, random));
        }
    }

    private void pass(byte[] message, boolean isFromCaller, DelayLine line, RandomGenerator random) throws IOException {
        FrameOutline frame = framing.frameIn(message);
        int sender = isFromCaller ? proxy.senders().identify(frame, framing.processOf(message)) : Senders.UNKNOWN;
        if (sender != Senders.UNKNOWN) {
            caller = sender;
        }
        LinkQuality quality = quality(isFromCaller);
        if (quality.isCut()) {
            return;
        }
        if (frame != null && sender != Senders.UNKNOWN) {
            proxy.report(new Transit(sender, callee, message.length, frame.kinds()));
        }
        line.send(message, quality.delayNanos(message.length, random));
    }

    private LinkQuality quality(boolean isFromCaller) {
        int known = caller;
        if (known == Senders.UNKNOWN) {
            return LinkQuality.PERFECT;
        }
        return isFromCaller ? proxy.quality(known, callee) : proxy.quality(callee, known);
    }

    void close() {
        FaultProxy.closeQuietly(front);
        FaultProxy.closeQuietly(back);
        proxy.forget(this);
    }
}
