package io.murmur.server.redis.session;

import io.murmur.access.UserLimits;
import io.murmur.resp.Reply;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Counts the connections, pending commands and memory of one user on this node, and checks them against the user's
/// limits. It exists only for users that have limits. Thread-safe.
public final class UserUsage {

    private final String user;
    private final UserLimits limits;
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger commands = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();

    UserUsage(String user, UserLimits limits) {
        this.user = user;
        this.limits = limits;
    }

    /// Counts a new connection. Returns false, and counts nothing, if the user has reached its connection limit.
    boolean tryAddConnection() {
        if (connections.incrementAndGet() <= limits.connectionsMax()) {
            return true;
        }
        removeConnection();
        return false;
    }

    void removeConnection() {
        connections.decrementAndGet();
    }

    /// Counts a command that has started and holds `size` bytes.
    public void beginCommand(long size) {
        commands.incrementAndGet();
        bytes.addAndGet(size);
    }

    /// Adds `deltaBytes` bytes to the memory of a pending command. A negative number releases memory.
    public void addBytes(long deltaBytes) {
        bytes.addAndGet(deltaBytes);
    }

    /// Stops counting a command, because its reply was written or its connection was closed.
    public void endCommand(long size) {
        commands.decrementAndGet();
        bytes.addAndGet(-size);
    }

    /// Returns the `OVERLOADED` error if the user has reached a limit, or null if another command may start.
    public @Nullable Reply refusal() {
        if (commands.get() >= limits.commandsMax()) {
            return limitReached(limits.commandsMax() + " commands in flight");
        }
        return bytes.get() < limits.bytesMax()
                ? null
                : limitReached(limits.bytesMax() + " bytes of commands and replies");
    }

    private Reply limitReached(String limitDescription) {
        return new Reply.Failure(
                "OVERLOADED",
                "user " + user + " has reached its limit of " + limitDescription
                        + "; not executed, try again a little later");
    }
}
