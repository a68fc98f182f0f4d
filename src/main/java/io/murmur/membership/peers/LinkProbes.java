package io.murmur.membership.peers;

import io.murmur.actor.PeerDirectory;
import io.murmur.actor.membership.AddressSender;
import io.murmur.cluster.bootstrap.heartbeat.LinkProbe;
import io.murmur.cluster.bootstrap.heartbeat.LinkReply;
import io.murmur.cluster.membership.LinkMeter;
import io.murmur.cluster.membership.LinkSchedule;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.cluster.ring.LinkTimes;
import io.murmur.leaderless.operation.message.Envelope.Peer;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.transport.link.LinkThread;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Runs the [LinkMeter] of this node. Thread-safe.
///
/// Probes are sent and received on the thread of the links, in frames of their own. A sample therefore includes no
/// mailbox, and no other message that must be encoded or decoded.
public final class LinkProbes {

    private final NodeId self;
    private final LinkMeter meter;
    private final PeerDirectory peers;
    private final AddressBook addresses;
    private final AddressSender sender;
    private final LinkSchedule schedule;
    private volatile Map<NodeId, String> reachableNames = Map.of();
    private volatile Set<NodeId> watched = Set.of();

    public LinkProbes(Peer self, PeerDirectory peers, AddressBook addresses, AddressSender sender) {
        this.self = self.node();
        this.meter = new LinkMeter(self.node(), self.boot());
        this.schedule = new LinkSchedule(meter, self.boot());
        this.peers = peers;
        this.addresses = addresses;
        this.sender = sender;
    }

    /// Starts to probe the reachable members, until the thread stops.
    public void start(LinkThread thread) {
        Runnable round = () -> nextRound().forEach(node -> send(node, probe -> probe));
        var _ = thread.executor().scheduleWithFixedDelay(round, 0, LinkMeter.INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Applies a new view of the members.
    public synchronized void update(MembershipView view) {
        meter.setMembers(view.members().stream().map(MemberView::node).toList());
        reachableNames = view.members().stream()
                .filter(member -> member.reachable() && !member.node().equals(self))
                .collect(Collectors.toMap(MemberView::node, MemberView::name));
    }

    /// Sets the members whose links are probed in each round.
    public void setWatched(List<NodeId> nodes) {
        watched = Set.copyOf(nodes);
    }

    private synchronized List<NodeId> nextRound() {
        return schedule.nextRound(List.copyOf(reachableNames.keySet()), watched);
    }

    private void send(NodeId to, Function<LinkProbe, Message> asMessage) {
        String name = reachableNames.get(to);
        if (name != null) {
            addresses
                    .current()
                    .addressOf(name)
                    .ifPresent(address -> sender.sendTo(address.target(), asMessage.apply(nextProbe(to))));
        }
    }

    private synchronized LinkProbe nextProbe(NodeId to) {
        return meter.nextProbe(to, System.nanoTime());
    }

    /// Returns the current times of all links.
    public synchronized LinkTimes times() {
        return meter.times(System.nanoTime());
    }

    /// Handles a probe, and replies unless the next round does so.
    void receive(Peer from, LinkProbe probe) {
        record(from, probe);
        if (peers.isCurrent(from) && !watched.contains(from.node())) {
            send(from.node(), LinkReply::new);
        }
    }

    /// Records a probe or a reply. It counts only if membership has accepted the process that sent it.
    void record(Peer from, LinkProbe probe) {
        // The clock is read first, so that the wait for the lock is not part of the sample.
        long arrivedNanos = System.nanoTime();
        if (peers.isCurrent(from)) {
            synchronized (this) {
                meter.onProbe(from.node(), from.boot(), probe, arrivedNanos);
            }
        }
    }
}
