package io.murmur.lab.probe;

import io.murmur.lab.local.DevNode;
import io.murmur.server.http.status.NodeStatus;
import io.murmur.tool.Pause;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Waits until the nodes of a local cluster have reacted to a fault or to its end.
public final class Waits {

    private static final long TIMEOUT_MINUTES = 2;
    private static final long POLL_MILLIS = 100;

    /// A state to wait for.
    @FunctionalInterface
    public interface Condition {
        /// Returns why the state has not been reached, or null if it has.
        @Nullable
        String findObstacle() throws IOException, InterruptedException;
    }

    private Waits() {}

    /// Returns when the condition holds.
    ///
    /// @throws IOException with the last obstacle, if that takes too long
    public static void until(Condition condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
        for (String obstacle = condition.findObstacle(); obstacle != null; obstacle = condition.findObstacle()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("gave up after " + TIMEOUT_MINUTES + " minutes: " + obstacle);
            }
            Pause.millis(POLL_MILLIS);
        }
    }

    /// Returns when the running node with the index `from` considers the node `to` reachable, or unreachable.
    public static void untilNoticed(Inspector inspector, int from, int to, boolean isReachable)
            throws IOException, InterruptedException {
        String name = DevNode.nameOf(to + 1);
        until(() -> {
            boolean reaches = inspector.status(from, false).members().stream()
                    .filter(NodeStatus.Member::reachable)
                    .anyMatch(member -> member.name().equals(name));
            return reaches == isReachable
                    ? null
                    : DevNode.nameOf(from + 1) + (reaches ? " still reaches " : " does not reach ") + name;
        });
    }
}
