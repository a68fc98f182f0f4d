package io.murmur.leaderless.operation.message;

import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;

/// Checks that a message is addressed to this process: to this node, in this incarnation and boot. All other messages
/// are dropped and counted.
///
/// A reply to a request of an earlier boot must not be matched with a request of this one. A write meant for the data
/// of an earlier incarnation must not be acknowledged by this one.
public final class EnvelopeCheck {

    private final Peer self;
    private final boolean checks;

    public EnvelopeCheck(Peer self, Safeguards safeguards) {
        this.self = self;
        this.checks = safeguards.has(Safeguard.CHECK_TARGET);
    }

    public boolean accepts(Envelope envelope) {
        return accepts(envelope.target());
    }

    /// Checks the target of a frame, which all its messages share.
    public boolean accepts(Peer target) {
        return !checks || self.equals(target);
    }
}
