package io.murmur.server.redis.connection;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// The event loop of a connection, which may change. Tasks that wait at the former one follow the connection.
/// Thread-safe.
record ConnectionLoop(Channel channel) implements Executor {

    @Override
    public void execute(Runnable task) {
        channel.eventLoop().execute(() -> run(task));
    }

    /// Runs `task` at once if this is the thread of the connection.
    void run(Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
        } else {
            execute(task);
        }
    }

    ScheduledFuture<?> schedule(Runnable task, long millis) {
        return channel.eventLoop().schedule(() -> run(task), millis, TimeUnit.MILLISECONDS);
    }

    /// Completes when the connection is served by `other`, or is closed.
    CompletionStage<?> moveTo(EventLoop other) {
        CompletableFuture<Boolean> moved = new CompletableFuture<>();
        channel.deregister().addListener(_ -> {
            if (channel.isOpen()) {
                other.register(channel).addListener(registered -> {
                    if (!registered.isSuccess()) {
                        // Netty does not tell of a channel that was closed while it had no loop.
                        channel.pipeline().fireChannelInactive();
                    }
                    // The former loop may have waited for room in the socket.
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
