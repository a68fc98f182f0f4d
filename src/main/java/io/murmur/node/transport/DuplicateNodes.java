package io.murmur.node.transport;

import io.murmur.actor.membership.AddressSender;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector;
import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector.Step;
import io.murmur.cluster.bootstrap.heartbeat.ObservedAddress;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.NodeId;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes the decisions of the [DuplicateNodeDetector], which detects two processes that run as the same node.
/// Thread-safe.
public final class DuplicateNodes {

    private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodes.class);

    private final DuplicateNodeDetector detector;
    private final Supplier<DataDirectoryStarts> starts;
    private final Function<NodeId, @Nullable String> expected;
    private final AddressSender greeter;
    private final Consumer<String> stop;
    private volatile boolean found;
    private volatile boolean misplaced;

    /// @param detector the detector whose decisions this class executes
    /// @param starts the recorded starts of this node's data directory
    /// @param expected returns the address that this node's configuration has for another node, or null if it has
    ///     none
    /// @param stop called with a message if this process is the later of two processes that run as the same node
    public DuplicateNodes(
            DuplicateNodeDetector detector,
            Supplier<DataDirectoryStarts> starts,
            Function<NodeId, @Nullable String> expected,
            AddressSender greeter,
            Consumer<String> stop) {
        this.detector = detector;
        this.starts = starts;
        this.expected = expected;
        this.greeter = greeter;
        this.stop = stop;
    }

    ObservedAddress self() {
        return detector.self();
    }

    /// Returns whether other nodes expect this node at another address and do not reach it there. This node must then
    /// not accept writes, because the other nodes would never receive them.
    public boolean isMisplaced() {
        return misplaced && !found;
    }

    /// Records that a heartbeat has arrived from another node, which shows that other nodes can reach this node.
    void found() {
        found = true;
    }

    /// Handles a report of the address at which a process of some node runs. The report is either about this node
    /// or about another one.
    void hear(Peer from, ObservedAddress observed) {
        if (observed.node().equals(detector.node())) {
            execute(detector.own(observed, starts.get()));
            return;
        }
        String address = expected.apply(observed.node());
        // Use only reports that come from the node itself, so that a forwarded report is not forwarded again.
        if (address != null && from.node().equals(observed.node()) && from.boot() == observed.boot()) {
            execute(detector.seen(observed, address));
        }
    }

    private void execute(Step step) {
        switch (step) {
            case Step.Nothing _ -> {}
            case Step.Found _ -> found = true;
            case Step.Reply(var address, var observed) -> greeter.greet(address, observed);
            case Step.Forward(var address, var observed) -> {
                // The process runs at another address than expected. Notify both addresses, so that two processes of
                // the same node learn of each other.
                greeter.greet(address, observed);
                greeter.greet(observed.address(), observed.at(address));
            }
            case Step.Misplaced(var address) -> {
                if (!misplaced && !found) {
                    LOG.warn(
                            "Other nodes expect this node at {}, not at {}: until they send heartbeats to it, it"
                                    + " accepts no writes and answers no reads (murmur.cluster.nodes must be the"
                                    + " same on all nodes)",
                            address,
                            detector.self().address());
                }
                misplaced = true;
            }
            case Step.Stop(var earlier) ->
                stop.accept("another process runs as this node, at " + earlier.address()
                        + ", and started first: this data directory is a copy of its data directory. Delete the"
                        + " copy; to move a node, stop it before you copy its data directory");
        }
    }
}
