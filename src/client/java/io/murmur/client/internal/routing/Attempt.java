package io.murmur.client.internal.routing;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One attempt to execute a [Call] or a health check. It consists of commands that are sent together on one
/// connection.
public final class Attempt {

    private final Link link;
    private final List<List<byte[]>> commands;
    private final boolean needsOpenConnection;
    final long sentNanos;

    /// The time at which this attempt was sent, or at which the previous attempt on its connection ended.
    long waitingSinceNanos;

    /// The call that this attempt belongs to, or null for a health check of the [Monitor].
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

    /// Returns the words of each command. Each command gets one reply.
    public List<List<byte[]>> commands() {
        return commands;
    }

    /// Returns whether this attempt depends on earlier commands on its connection, such as `WATCH`. It must then
    /// not be sent on a new connection.
    public boolean needsOpenConnection() {
        return needsOpenConnection;
    }
}
