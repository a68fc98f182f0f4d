package io.murmur.client.internal.routing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Commands that are sent together over one connection.
public final class Attempt {

    private final Link link;
    private final List<List<byte[]>> commands;
    private final boolean needsOpenConnection;
    final long sentNanos;

    /// When it was sent, or when the attempt before it on its connection ended.
    long waitingSinceNanos;

    /// Null for a check of the client's own.
    final @Nullable Call call;

    Attempt(Link link, List<List<byte[]>> commands, boolean needsOpenConnection, @Nullable Call call, long sentNanos) {
        this.link = link;
        this.commands = commands;
        this.needsOpenConnection = needsOpenConnection;
        this.call = call;
        this.sentNanos = sentNanos;
        this.waitingSinceNanos = sentNanos;
    }

    public Link link() {
        return link;
    }

    /// The words of each command. Each gets one reply.
    public List<List<byte[]>> commands() {
        return commands;
    }

    /// Whether it relies on what was sent earlier, so that a new connection would not do.
    public boolean needsOpenConnection() {
        return needsOpenConnection;
    }
}
