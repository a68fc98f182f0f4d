package io.murmur.server.redis.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The queue of callbacks that continue the commands of one connection after work on another thread. Any thread may
/// add a callback, and the connection's event loop runs it.
///
/// The event loop is woken only once for all callbacks that are added before it reads the queue, so the replies of a
/// pipeline are written together.
final class Continuations {

    private final Executor loop;
    private final Runnable afterBatch;
    /// The queued callbacks; null if there are none. Guarded by `this`.
    private @Nullable List<Runnable> queued;

    /// @param afterBatch runs on the event loop after each batch of callbacks
    Continuations(Executor loop, Runnable afterBatch) {
        this.loop = loop;
        this.afterBatch = afterBatch;
    }

    void add(Runnable action) {
        synchronized (this) {
            // A non-null list means that `runAll` is already scheduled.
            if (queued != null) {
                queued.add(action);
                return;
            }
            queued = new ArrayList<>();
            queued.add(action);
        }
        loop.execute(this::runAll);
    }

    private void runAll() {
        List<Runnable> batch;
        synchronized (this) {
            batch = Objects.requireNonNull(queued);
            queued = null;
        }
        batch.forEach(Runnable::run);
        afterBatch.run();
    }
}
