package io.murmur.membership.peers;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.config.settings.NodeAddress;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.link.FrameLinks;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the current epoch to a process that still runs although its node was declared lost. Thread-safe.
///
/// The ordinary reply to its heartbeats may never arrive. Pekko remoting quarantines a former member, and its host name
/// may already lead to its replacement. So the epoch is sent over a link, to each address that the process announces.
///
/// @param decided returns the message that announces an epoch
public record LostProcesses(FrameGreeter greeter, Function<FormedCluster, Message> decided) {

    /// Handles the link port that a heartbeat announces. Does nothing unless `formed` lists the sender as lost.
    ///
    /// @param machineAddress the IP address that the sender has announced, or null for the host in the epoch
    public void onLinkAnnounced(FormedCluster formed, NodeId sender, int port, @Nullable String machineAddress) {
        for (FormedCluster.Lost lost : formed.lost()) {
            FormedCluster.Member member = lost.member();
            NodeAddress recorded =
                    member.node().equals(sender) ? NodeAddress.parse(member.name() + "=" + member.address()) : null;
            if (recorded != null) {
                greeter.sendOnTrialLink(
                        "lost node " + sender + (machineAddress == null ? "" : " at its IP address"),
                        new FrameLinks.Place(machineAddress == null ? recorded.host() : machineAddress, port, null),
                        decided.apply(formed));
            }
        }
    }
}
