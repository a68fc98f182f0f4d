package io.murmur.link;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.util.concurrent.ScheduledExecutorService;

/// The thread that serves the connections to other nodes. Components that send many frames, such as the shard, also
/// run on it, which avoids handing frames from thread to thread.
///
/// @param eventLoopGroup an event loop group with only this thread
public record LinkThread(EventLoopGroup eventLoopGroup) {

    public ScheduledExecutorService executor() {
        return eventLoopGroup.next();
    }

    /// Wakes an actor. On this thread, that waits until all input that has arrived is handled. The actor then gets
    /// whole pipelines and frames in one batch.
    public void wake(Runnable wakeUp) {
        EventLoop loop = eventLoopGroup.next();
        if (loop.inEventLoop() && !loop.isShuttingDown()) {
            loop.execute(wakeUp);
        } else {
            wakeUp.run();
        }
    }
}
