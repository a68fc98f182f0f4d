package io.murmur.node.transport;

import io.murmur.actor.PeerDirectory;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.link.FrameLinks;

/// Decides which process of another node gets the link to that node. Thread-safe.
public record PeerLinks(FrameLinks links, PeerDirectory peers) {

    /// A process has announced its port, see [FrameLinks#reach]. A copy of a running node does that, too. So only
    /// the process that membership has accepted may replace an open link.
    public void reach(String node, Peer process, FrameLinks.Place place, Runnable ended) {
        if (peers.isCurrent(process) || !links.isOpen(node)) {
            links.reach(node, process.boot(), place, ended);
        }
    }
}
