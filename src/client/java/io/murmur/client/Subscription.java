package io.murmur.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// A subscription to a channel or pattern. If its node fails, it moves to another node. Thread-safe.
public final class Subscription implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Subscription.class.getName());
    private static final long QUEUED_BYTES_MAX = 32L << 20;
    /// The estimated memory overhead of the objects that hold one queued message.
    private static final int OVERHEAD_BYTES = 300;

    private final Subscriber subscriber;
    private final Executor executor;
    private final Consumer<Subscription> onClose;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean isGapQueued = new AtomicBoolean();
    private volatile boolean isClosed;
    /// The last queued delivery. Used only on the network thread.
    private CompletableFuture<?> lastDelivery = CompletableFuture.completedFuture(true);

    Subscription(Subscriber subscriber, Executor executor, Consumer<Subscription> onClose) {
        this.subscriber = subscriber;
        this.executor = executor;
        this.onClose = onClose;
    }

    /// Queues a message for the subscriber. If the queue is full, drops the message and reports a gap.
    void deliver(Message message) {
        long bytes = OVERHEAD_BYTES + message.content().weight();
        if (queuedBytes.get() > QUEUED_BYTES_MAX) {
            reportGap();
            return;
        }
        queuedBytes.addAndGet(bytes);
        isGapQueued.set(false);
        enqueue(() -> {
            queuedBytes.addAndGet(-bytes);
            subscriber.onMessage(message);
        });
    }

    /// Queues a call of [Subscriber#onGap], unless the queue already ends with such a call.
    void reportGap() {
        if (!isGapQueued.getAndSet(true)) {
            enqueue(() -> {
                isGapQueued.set(false);
                subscriber.onGap();
            });
        }
    }

    private void enqueue(Runnable delivery) {
        Runnable unlessClosed = () -> {
            if (!isClosed) {
                delivery.run();
            }
        };
        // Chaining each delivery to the previous one keeps their order on a shared thread pool.
        lastDelivery = lastDelivery.thenRunAsync(unlessClosed, executor).handle((done, failure) -> {
            if (failure != null && !isClosed) {
                LOG.log(System.Logger.Level.WARNING, "A subscriber has failed, and gets the next message", failure);
            }
            return true;
        });
    }

    /// Ends the subscription. A delivery that has begun may still be running.
    @Override
    public void close() {
        isClosed = true;
        onClose.accept(this);
    }
}
