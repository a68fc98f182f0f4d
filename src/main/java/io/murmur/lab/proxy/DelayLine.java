package io.murmur.lab.proxy;

import io.murmur.tool.Pause;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/// Writes messages to a socket in order, each after its delay. Only one thread at a time may call it.
public final class DelayLine {

    /// The maximum size of the queued messages. Beyond it, the sender blocks, as it would on a full TCP window.
    private static final int QUEUED_BYTES_MAX = 128 << 20;

    /// The cap on one sample of [#lateNanos], so that a single long pause does not distort the average.
    private static final long LATE_NANOS_MAX = 500_000;
    private static final int SMOOTHING = 16;

    /// The empty message that marks the end of the stream.
    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private record DelayedMessage(ByteBuffer message, long dueNanos) {}

    private final Socket socket;
    private final Runnable closeConnection;
    private final DelayError error;
    private final BlockingQueue<DelayedMessage> queue = new LinkedBlockingQueue<>();
    private final Semaphore capacity = new Semaphore(QUEUED_BYTES_MAX);

    /// The moving average of how late the writer thread wakes up. The thread compensates by asking to be woken that
    /// much earlier.
    private long lateNanos;

    /// When the previous message was due. A message never overtakes it.
    private long lastDueNanos = System.nanoTime();

    /// @param closeConnection closes the connection. It is called once, after the last message or after a failed write
    /// @param error receives the deviation of each message from its delay
    public DelayLine(Socket socket, Runnable closeConnection, DelayError error) {
        this.socket = socket;
        this.closeConnection = closeConnection;
        this.error = error;
        FaultProxy.startThread(this::drain);
    }

    public void send(byte[] message, long delayNanos) throws IOException {
        if (delayNanos == 0 && capacity.availablePermits() == QUEUED_BYTES_MAX) {
            // No message is queued or being written, so this thread can write the message directly.
            socket.getOutputStream().write(message);
        } else {
            capacity.acquireUninterruptibly(message.length);
            queue.add(new DelayedMessage(ByteBuffer.wrap(message), System.nanoTime() + delayNanos));
        }
    }

    /// Closes the connection after the queued messages have been written and this delay has passed.
    public void closeAfter(long delayNanos) {
        queue.add(new DelayedMessage(END, System.nanoTime() + delayNanos));
    }

    private void drain() {
        try {
            for (DelayedMessage next = takeWhenDue(); next.message().hasRemaining(); next = takeWhenDue()) {
                socket.getOutputStream().write(next.message().array());
                capacity.release(next.message().remaining());
            }
        } catch (IOException | InterruptedException _) {
            // The receiver has disconnected. Unblock a sender that waits for queue capacity. It will find its own
            // socket closed.
            capacity.release(2 * QUEUED_BYTES_MAX);
        } finally {
            closeConnection.run();
        }
    }

    private DelayedMessage takeWhenDue() throws InterruptedException {
        DelayedMessage next = queue.take();
        long wakeNanos = next.dueNanos() - lateNanos;
        if (wakeNanos - System.nanoTime() > 0) {
            Pause.until(wakeNanos);
            lateNanos += (Math.min(System.nanoTime() - wakeNanos, LATE_NANOS_MAX) - lateNanos) / SMOOTHING;
        }
        lastDueNanos += Math.max(0, next.dueNanos() - lastDueNanos);
        error.add(System.nanoTime() - lastDueNanos);
        return next;
    }
}
