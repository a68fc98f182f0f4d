package io.murmur.membership.peers;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes connections to unreachable nodes, so that new connections are in use as soon as a network partition ends.
///
/// During a partition, packets are lost silently. The kernel retransmits unacknowledged data at intervals that double
/// up to two minutes (RFC 6298, 5.5), so it may notice the end of the partition two minutes late. Pekko's connections
/// have no timeout of their own, and only an administrator can set the kernel's timeout (`net.ipv4.tcp_retries2`).
/// New connections are attempted every two seconds (`connection-timeout`, `outbound-restart-backoff`).
///
/// This class closes only connections to unreachable nodes, and only after several failed retransmissions. It needs
/// Linux and has no effect on other systems. Thread-safe.
public final class StuckConnections {

    private static final Logger LOG = LoggerFactory.getLogger(StuckConnections.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    /// The number of failed retransmissions after which a connection is closed. It equals 1.5 seconds of silence at
    /// the shortest retransmission timeout of 200 ms.
    private static final int RETRANSMISSIONS_MIN = 3;

    private volatile Set<Integer> unreachablePorts = Set.of();

    /// Starts to check the connections every second.
    public StuckConnections(ActorSystem<?> system) {
        var _ = system.scheduler()
                .scheduleWithFixedDelay(CHECK_INTERVAL, CHECK_INTERVAL, this::check, system.executionContext());
    }

    /// Sets the ports of the unreachable nodes.
    public void setUnreachablePorts(Set<Integer> ports) {
        unreachablePorts = Set.copyOf(ports);
    }

    private void check() {
        Set<Integer> ports = unreachablePorts;
        if (!ports.isEmpty()) {
            // The check reads files, so it needs a thread that may block.
            Thread.startVirtualThread(() -> closeStuck(ports));
        }
    }

    private static void closeStuck(Set<Integer> ports) {
        try {
            int closedCount = closeStuck(ports, RETRANSMISSIONS_MIN);
            if (closedCount > 0) {
                LOG.info("Closed {} stuck connections to unreachable nodes; reconnecting", closedCount);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("Connections to unreachable nodes cannot be checked", e);
        }
    }

    /// Closes the connections to `ports` that have at least `retransmissionsMin` failed retransmissions.
    ///
    /// @return the number of closed connections
    static int closeStuck(Set<Integer> ports, int retransmissionsMin) throws IOException {
        Set<String> stuckInodes = TcpTable.read().stream()
                .filter(connection -> ports.contains(connection.remotePort()))
                .filter(connection -> connection.retransmissions() >= retransmissionsMin)
                .map(TcpTable.Connection::inode)
                .collect(Collectors.toSet());
        return stuckInodes.isEmpty() ? 0 : OwnSockets.shutDown(stuckInodes);
    }
}
