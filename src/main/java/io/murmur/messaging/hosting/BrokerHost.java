package io.murmur.messaging.hosting;

import io.murmur.actor.Outbox;
import io.murmur.cluster.bootstrap.message.Introduction;
import io.murmur.cluster.membership.MemberView;
import io.murmur.cluster.membership.MembershipView;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.NodeId;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.EventSetting;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.StateFile;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Connects this node's publish/subscribe [Broker] to the other nodes and to its file in the data directory.
public final class BrokerHost implements Broker.Host {

    private final Outbox outbox;
    private final StateFile<EventSetting> file;

    /// @param outbox an outbox that only the broker uses
    public BrokerHost(Outbox outbox, DataDirectory data) {
        this.outbox = outbox;
        this.file = new StateFile<>(
                data.file("keyspace-events"),
                new StateFile.Codec<>(
                        EventSetting.UNSET,
                        EventSetting::encode,
                        EventSetting::decode,
                        "this node asks the other nodes which keyspace events are published"));
    }

    /// Notifies the broker of which other members are reachable. A member that has left the cluster is reported as
    /// unreachable.
    ///
    /// @param previousView the previous view, or null if there was none
    public static void updateMembers(
            MembershipView view, @Nullable MembershipView previousView, NodeId self, Broker broker) {
        for (MemberView member : previousView == null ? List.<MemberView>of() : previousView.members()) {
            Introduction peer = member.peer();
            if (peer != null && view.member(member.node()) == null) {
                broker.updatePeer(member.node(), peer.boot(), false);
            }
        }
        for (MemberView member : view.members()) {
            Introduction peer = member.peer();
            if (peer != null && !member.node().equals(self)) {
                broker.updatePeer(member.node(), peer.boot(), member.reachable());
            }
        }
    }

    @Override
    public void send(NodeId to, BrokerFrame frame) {
        outbox.send(to, frame);
        outbox.flush();
    }

    @Override
    public EventSetting stored() {
        return file.read();
    }

    @Override
    public CompletableFuture<?> store(EventSetting setting) {
        // The future completes when the write has been attempted, even if the write failed.
        CompletableFuture<Boolean> attempted = new CompletableFuture<>();
        file.storeAsync(setting, () -> attempted.complete(true));
        return attempted;
    }
}
