package io.murmur.transport.link;

import io.netty.channel.EventLoopGroup;
import java.util.concurrent.ScheduledExecutorService;

/// The thread that serves the connections to other nodes. Components that send many frames, such as the shard, also
/// run on it, which avoids handing frames from thread to thread.
///
/// @param eventLoopGroup an event loop group with only this thread
public record LinkThread(EventLoopGroup eventLoopGroup, SocketDriver driver) {

    public ScheduledExecutorService executor() {
        return eventLoopGroup.next();
    }
}
