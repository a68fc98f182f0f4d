package io.murmur.watch;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Delays the readiness of a starting node until it is in contact with the other members (see
/// `src/docs/operate/operations.md`, "A node does not become ready").
///
/// The wait is limited, because other members may never return. It is longest for an unreachable member whose process
/// is running. In that case, either the connection is about to be established or an operator has to investigate.
///
/// @param unreachableMillis how long a member may be silent before it counts as unreachable
/// @param heartbeatMillis the interval between heartbeats
public record ReadinessGate(long unreachableMillis, long heartbeatMillis) {

    private static final int EXTRA_HEARTBEATS = 2;
    private static final int TIMEOUT_FACTOR = 6;
    private static final int TIMEOUT_FACTOR_IF_RUNNING = 40;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int CONNECT_TIMEOUT_MILLIS = 500;
    private static final long PROBE_INTERVAL_MILLIS = 1_000;

    /// This node's view of the other members.
    ///
    /// @param unreachable the addresses of members that are unreachable in at least one direction
    /// @param hasWriteQuorums whether each partition has as many reachable replicas as writes in the default
    ///     namespace need
    public record View(List<InetSocketAddress> unreachable, boolean hasWriteQuorums) {
        public View {
            unreachable = List.copyOf(unreachable);
        }
    }

    /// Holds the unreachable members that accepted a TCP connection at the last probe.
    private static final class RunningMembers {
        private volatile List<InetSocketAddress> members = List.of();
    }

    /// Returns how long the node waits while its view does not change.
    ///
    /// @param running whether an unreachable member accepts connections
    long timeoutMillis(View view, boolean running) {
        if (view.unreachable().isEmpty()) {
            return 0;
        } else if (view.hasWriteQuorums()) {
            // After a quick restart, other nodes accept the new process only when the old process counts as
            // unreachable.
            return running
                    ? TIMEOUT_FACTOR * unreachableMillis
                    : unreachableMillis + EXTRA_HEARTBEATS * heartbeatMillis;
        }
        return (running ? TIMEOUT_FACTOR_IF_RUNNING : TIMEOUT_FACTOR) * unreachableMillis;
    }

    /// Blocks until all members are reachable, the wait has timed out, or the thread is interrupted.
    ///
    /// @param onWaiting called with the unreachable members whose process is running, whenever they change. It
    ///     runs on the calling thread, so that no report arrives after this method has returned. A late report
    ///     would make a ready node unready until its next restart
    public void await(Supplier<View> currentView, Consumer<List<InetSocketAddress>> onWaiting) {
        RunningMembers running = new RunningMembers();
        List<InetSocketAddress> reported = List.of();
        long startNanos = System.nanoTime();
        boolean hasWriteQuorums = false;
        long nextProbeMillis = PROBE_INTERVAL_MILLIS;
        while (!Thread.currentThread().isInterrupted()) {
            View view = currentView.get();
            if (view.hasWriteQuorums() && !hasWriteQuorums) {
                // The remaining members are probably about to appear, so wait for them, too.
                hasWriteQuorums = true;
                startNanos = System.nanoTime();
                nextProbeMillis = PROBE_INTERVAL_MILLIS;
            }
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            List<InetSocketAddress> listening = running.members;
            if (elapsedMillis >= timeoutMillis(view, !listening.isEmpty())) {
                return;
            }
            if (!listening.isEmpty() && !listening.equals(reported)) {
                reported = listening;
                onWaiting.accept(listening);
            }
            if (elapsedMillis >= nextProbeMillis) {
                nextProbeMillis = elapsedMillis + PROBE_INTERVAL_MILLIS;
                // Connecting may block, so it runs on another thread. A later iteration sees the result.
                Thread.startVirtualThread(() -> running.members = view.unreachable().stream()
                        .filter(ReadinessGate::acceptsConnections)
                        .toList());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /// Blocks until `obstacles` returns null, without a timeout.
    ///
    /// @param onWaiting receives the current obstacle once a second, starting after the first second
    public static void awaitNoObstacle(Supplier<@Nullable String> obstacles, Consumer<String> onWaiting)
            throws InterruptedException {
        long nextReportNanos = System.nanoTime() + REPORT_INTERVAL_NANOS;
        for (String obstacle = obstacles.get(); obstacle != null; obstacle = obstacles.get()) {
            if (System.nanoTime() - nextReportNanos >= 0) {
                nextReportNanos = System.nanoTime() + REPORT_INTERVAL_NANOS;
                onWaiting.accept(obstacle);
            }
            LockSupport.parkNanos(POLL_NANOS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    private static boolean acceptsConnections(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            // Resolve the name again, since its address may have changed.
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException notListening) {
            return false;
        }
    }
}
