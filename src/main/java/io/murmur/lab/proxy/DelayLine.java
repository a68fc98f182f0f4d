package io.murmur.lab.proxy;

import io.murmur.tool.Pause;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/// Writes messages to a socket after their delays, and in order. One thread at a time may call it.
final class DelayLine {

    /// With more waiting bytes, the caller blocks, as it would on a full TCP window.
    private static final int WAITING_BYTES_MAX = 128 << 20;

    private static final long LATE_NANOS_MAX = 500_000;
    private static final int SMOOTHING = 16;

    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private record Delayed(ByteBuffer message, long dueNanos) {}

    private final Socket socket;
    private final Runnable close;
    private final BlockingQueue<Delayed> waiting = new LinkedBlockingQueue<>();
    private final Semaphore room = new Semaphore(WAITING_BYTES_MAX);

    /// By how much the writing thread usually wakes too late. It asks to be woken that much earlier.
    private long lateNanos;

    /// @param close closes the connection; called once, after the last message or after a failed write
    DelayLine(Socket socket, Runnable close) {
        this.socket = socket;
        this.close = close;
        FaultProxy.startThread(this::drain);
    }

    void send(byte[] message, long delayNanos) throws IOException {
        if (delayNanos == 0 && room.availablePermits() == WAITING_BYTES_MAX) {
            // Nothing waits or is being written, so the message need not change threads.
            socket.getOutputStream().write(message);
        } else {
            room.acquireUninterruptibly(message.length);
            waiting.add(new Delayed(ByteBuffer.wrap(message), System.nanoTime() + delayNanos));
        }
    }

    /// Closes the connection after the waiting messages and this delay.
    void end(long delayNanos) {
        waiting.add(new Delayed(END, System.nanoTime() + delayNanos));
    }

    private void drain() {
        try {
            for (Delayed next = takeWhenDue(); next.message().hasRemaining(); next = takeWhenDue()) {
                socket.getOutputStream().write(next.message().array());
                room.release(next.message().remaining());
            }
        } catch (IOException | InterruptedException _) {
            // The receiver has gone. A caller that waits for room continues, and finds its own socket closed.
            room.release(2 * WAITING_BYTES_MAX);
        } finally {
            close.run();
        }
    }

    private Delayed takeWhenDue() throws InterruptedException {
        Delayed next = waiting.take();
        long wakeNanos = next.dueNanos() - lateNanos;
        if (wakeNanos - System.nanoTime() > 0) {
            Pause.until(wakeNanos);
            lateNanos += (Math.min(System.nanoTime() - wakeNanos, LATE_NANOS_MAX) - lateNanos) / SMOOTHING;
        }
        return next;
    }
}
