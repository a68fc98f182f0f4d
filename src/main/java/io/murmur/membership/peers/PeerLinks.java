package io.murmur.membership.peers;

import io.murmur.actor.PeerDirectory;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.transport.link.FrameLinks;

/// Decides to which process of another node this node opens its link. Thread-safe.
public record PeerLinks(FrameLinks links, PeerDirectory peers) {

    /// Opens a link to a process that has announced its port. See [FrameLinks#ensureConnected]. A copy of a running
    /// node also announces its port, so only the process that membership has accepted may replace an open link.
    public void ensureConnected(String node, Peer peer, FrameLinks.Place place, Runnable onProcessEnded) {
        if (peers.isCurrent(peer) || !links.isOpen(node)) {
            links.ensureConnected(node, peer.boot(), place, onProcessEnded);
        }
    }
}
