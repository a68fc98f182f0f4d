package io.murmur.server.redis.connection;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Runs tasks on the current event loop of a connection. A connection moves to another loop when it first subscribes.
/// Tasks that are still queued on the old loop are then forwarded to the new one. Thread-safe.
record ConnectionLoop(Channel channel) implements Executor {

    @Override
    public void execute(Runnable task) {
        // `run` checks the thread again, because the connection may move while the task is queued.
        channel.eventLoop().execute(() -> run(task));
    }

    /// Runs `task` at once if the current thread is the connection's event loop, and queues it otherwise.
    void run(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
        } else {
            execute(task);
        }
    }

    ScheduledFuture<?> schedule(Runnable task, long delayMillis) {
        return channel.eventLoop().schedule(() -> run(task), delayMillis, TimeUnit.MILLISECONDS);
    }

    /// Moves the connection to the event loop `targetLoop`. The result completes when the move is done or the
    /// connection is closed.
    CompletionStage<?> moveTo(EventLoop targetLoop) {
        CompletableFuture<Boolean> moved = new CompletableFuture<>();
        channel.deregister().addListener(_ -> {
            if (channel.isOpen()) {
                targetLoop.register(channel).addListener(registration -> {
                    if (!registration.isSuccess()) {
                        // Netty fires no event for a channel that was closed while it had no event loop.
                        channel.pipeline().fireChannelInactive();
                    }
                    // The old loop may have been waiting for the socket to become writable.
                    channel.flush();
                    moved.complete(true);
                });
            } else {
                moved.complete(false);
            }
        });
        return moved;
    }
}
