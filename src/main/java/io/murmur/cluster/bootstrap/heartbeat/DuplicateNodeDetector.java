package io.murmur.cluster.bootstrap.heartbeat;

import io.murmur.machine.NodeId;

/// Detects a second process with the identity of this node, running on a copy of its data directory. The later process
/// has to stop. Immutable.
///
/// Each process tells others at which address it runs. A node that expects it elsewhere forwards this to the expected
/// address. If a process of the same node runs there, it answers the new one. Only an answer that contains the boot
/// number of its receiver is a proof; clocks, silence and the order of messages are not.
///
/// @param self the address of this process, without starts
public record DuplicateNodeDetector(ObservedAddress self) {

    /// What to do about an observed address.
    public sealed interface Step {
        record Nothing() implements Step {}

        /// The process runs at the expected address.
        record Found() implements Step {}

        /// Answer another process of this node.
        record Tell(String address, ObservedAddress sighting) implements Step {}

        /// Forward it to `address`, where the node is expected. The observed process is told so, too.
        record HandOn(String address, ObservedAddress sighting) implements Step {}

        /// Two processes have this identity, and this is the later one: stop.
        record Stop(ObservedAddress earlier) implements Step {}

        /// This node is expected at another address.
        record Misplaced(String expected) implements Step {}
    }

    /// The reaction to the address of another node.
    ///
    /// @param expected address of that node in this node's configuration
    public Step seen(ObservedAddress other, String expected) {
        return other.address().equals(expected) ? new Step.Nothing() : new Step.HandOn(expected, other);
    }

    /// The reaction to an address of this node.
    ///
    /// @param starts on this node's data directory, this one last
    public Step own(ObservedAddress other, DataDirectoryStarts starts) {
        if (other.boot() == self.boot()) {
            return other.address().equals(self.address()) ? new Step.Found() : new Step.Misplaced(other.address());
        } else if (other.met() == self.boot() && isLaterThan(other, starts)) {
            return new Step.Stop(other);
        }
        return new Step.Tell(other.address(), self.toDuplicate(other.boot(), starts));
    }

    /// If the other process is in the history before this one's start, this data directory is the later copy. If no
    /// process ever ran on either copy, their clocks decide. It is certain that one of them stops, though not which
    /// one.
    private boolean isLaterThan(ObservedAddress other, DataDirectoryStarts starts) {
        if (starts.has(other.boot()) || other.starts().has(self.boot())) {
            return starts.has(other.boot());
        }
        return self.startedMillis() != other.startedMillis()
                ? self.startedMillis() > other.startedMillis()
                : self.boot() > other.boot();
    }

    public NodeId node() {
        return self.node();
    }
}
