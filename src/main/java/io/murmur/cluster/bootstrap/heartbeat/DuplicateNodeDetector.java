package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.machine.NodeId;

/// Detects a second process that has this node's identity because it runs on a copy of the data directory. The later
/// process has to stop. Immutable.
///
/// Each process announces its address to the other nodes. A node that expects the process at another address forwards
/// the announcement to that address. If a process of the same node runs there, it replies to the announcer. Only a
/// reply that contains its receiver's boot number proves a duplicate. Clocks, silence and the order of messages do
/// not.
///
/// @param self the announcement of this process, without the history of starts
public record DuplicateNodeDetector(ObservedAddress self) {

    /// The action to take for an announced address.
    public sealed interface Action {
        record Nothing() implements Action {}

        /// The process runs at the expected address.
        record Found() implements Action {}

        /// Reply to another process of this node.
        record Reply(String address, ObservedAddress announcement) implements Action {}

        /// Forward the announcement to `address`, where the node is expected. The announcing process is also
        /// notified.
        record Forward(String address, ObservedAddress announcement) implements Action {}

        /// Stop this process, because it is the later of two processes with the same identity.
        record Stop(ObservedAddress earlier) implements Action {}

        /// This node is expected at another address.
        record Misplaced(String expectedAddress) implements Action {}
    }

    /// Returns the action for the announcement of another node.
    ///
    /// @param expectedAddress the address of that node in this node's configuration
    public Action onOtherNodeAnnounced(ObservedAddress other, String expectedAddress) {
        return other.address().equals(expectedAddress)
                ? new Action.Nothing()
                : new Action.Forward(expectedAddress, other);
    }

    /// Returns the action for an announcement that carries this node's own id.
    ///
    /// @param starts the starts on this node's data directory, ending with the start of this process
    public Action onOwnIdAnnounced(ObservedAddress other, DataDirectoryStarts starts) {
        // This process's own announcement has come back, with the address at which another node expects it.
        if (other.boot() == self.boot()) {
            return other.address().equals(self.address()) ? new Action.Found() : new Action.Misplaced(other.address());
        } else if (other.repliedToBoot() == self.boot() && isLaterThan(other, starts)) {
            return new Action.Stop(other);
        }
        return new Action.Reply(other.address(), self.asReplyTo(other.boot(), starts));
    }

    /// Returns whether this process is the later of the two, and so has to stop.
    ///
    /// If this data directory's history contains the other process, this directory is the later copy. If neither
    /// history contains the other process, the start times decide. Exactly one of the processes stops, but with
    /// wrong clocks it may be either.
    private boolean isLaterThan(ObservedAddress other, DataDirectoryStarts starts) {
        if (starts.containsBoot(other.boot()) || other.starts().containsBoot(self.boot())) {
            return starts.containsBoot(other.boot());
        }
        return self.startedMillis() != other.startedMillis()
                ? self.startedMillis() > other.startedMillis()
                : self.boot() > other.boot();
    }

    public NodeId node() {
        return self.node();
    }
}
