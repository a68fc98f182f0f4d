package io.murmur.membership.peers;

import io.murmur.actor.membership.AddressSender;
import io.murmur.cluster.bootstrap.heartbeat.DataDirectoryStarts;
import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector;
import io.murmur.cluster.bootstrap.heartbeat.DuplicateNodeDetector.Action;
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
    private final Function<NodeId, @Nullable String> expectedAddressOf;
    private final AddressSender greeter;
    private final Consumer<String> onDuplicate;
    private volatile boolean found;
    private volatile boolean misplaced;

    /// @param detector the detector whose decisions this class executes
    /// @param starts the recorded starts of this node's data directory
    /// @param expectedAddressOf returns the address that this node's configuration has for another node, or null if
    ///     it has none
    /// @param onDuplicate called with a message if this process is the later of two processes that run as the same
    ///     node
    public DuplicateNodes(
            DuplicateNodeDetector detector,
            Supplier<DataDirectoryStarts> starts,
            Function<NodeId, @Nullable String> expectedAddressOf,
            AddressSender greeter,
            Consumer<String> onDuplicate) {
        this.detector = detector;
        this.starts = starts;
        this.expectedAddressOf = expectedAddressOf;
        this.greeter = greeter;
        this.onDuplicate = onDuplicate;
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
    void receive(Peer from, ObservedAddress observed) {
        if (observed.node().equals(detector.node())) {
            execute(detector.onOwnIdAnnounced(observed, starts.get()));
            return;
        }
        String address = expectedAddressOf.apply(observed.node());
        // Use only reports that come from the node itself, so that a forwarded report is not forwarded again.
        if (address != null && from.node().equals(observed.node()) && from.boot() == observed.boot()) {
            execute(detector.onOtherNodeAnnounced(observed, address));
        }
    }

    private void execute(Action step) {
        switch (step) {
            case Action.Nothing _ -> {}
            case Action.Found _ -> found = true;
            case Action.Reply(var address, var observed) -> greeter.sendTo(address, observed);
            case Action.Forward(var address, var observed) -> {
                // The process runs at another address than expected. Notify both addresses, so that two processes of
                // the same node learn of each other.
                greeter.sendTo(address, observed);
                greeter.sendTo(observed.address(), observed.withAddress(address));
            }
            case Action.Misplaced(var address) -> {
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
            case Action.Stop(var earlier) ->
                onDuplicate.accept("another process runs as this node, at " + earlier.address()
                        + ", and started first: this data directory is a copy of its data directory. Delete the"
                        + " copy; to move a node, stop it before you copy its data directory");
        }
    }
}
