package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Checks that a message is addressed to this process, which means that the node id, the incarnation and the boot
/// number all match. The node drops and counts all other messages.
///
/// The check prevents two errors. A reply to a process that ran before a restart could be matched with a request of
/// this process. And this incarnation could acknowledge a write that was meant for the data of an earlier
/// incarnation.
public final class EnvelopeCheck {

    private final Peer self;
    private final boolean isEnabled;

    public EnvelopeCheck(Peer self, Safeguards safeguards) {
        this.self = self;
        this.isEnabled = safeguards.has(Safeguard.CHECK_TARGET);
    }

    public boolean accepts(Envelope envelope) {
        return accepts(envelope.target());
    }

    /// Returns whether `target` is this process. All messages of a frame have the same target, so one check covers
    /// them all.
    public boolean accepts(Peer target) {
        return !isEnabled || self.equals(target);
    }
}
