package io.murmur.node;

import io.murmur.config.settings.NodeSettings;
import io.murmur.machine.Safeguards;
import io.murmur.membership.view.KnownCluster;
import io.murmur.messaging.hosting.BrokerHost;
import io.murmur.messaging.hosting.MonitorHost;
import io.murmur.messaging.hosting.TrackingHost;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.pubsub.Loop;
import io.murmur.messaging.pubsub.RelayedService;
import io.murmur.messaging.tracking.Tracking;

/// The services that push messages to clients: publish and subscribe, client-side caching and `MONITOR`. The last two
/// reach other nodes through the broker of the first.
final class NodeMessaging {

    private final KnownCluster known;
    private final Broker broker;
    private final Tracking tracking;
    private final Monitors monitors;

    NodeMessaging(NodeContext context, KnownCluster known) {
        this.known = known;
        NodeSettings settings = context.settings();
        NodeActors actors = context.actors();
        this.broker = new Broker(
                settings.redis().pubsub(),
                actors.self().boot(),
                Loop.of(actors.linkThread().executor()),
                new BrokerHost(context.newOutbox(), context.dataDirectory()));

        this.tracking = new Tracking(
                settings.redis().trackingBytesMax(),
                actors.self().boot(),
                new TrackingHost(broker, known.features(), known.clock()),
                Safeguards.ALL);
        tracking.updateMembers(known.otherMembers(_ -> true));
        broker.setRelayReceiver(RelayedService.TRACKING, tracking::receive);
        context.metrics().bindTracking(tracking::figures);

        this.monitors = new Monitors(actors.self().boot(), new MonitorHost(broker, known.features()));
        monitors.updateMembers(known.namesOfOtherMembers());
        broker.setRelayReceiver(RelayedService.MONITOR, monitors::receive);
    }

    /// Adopts the members of the epoch that has just been applied.
    void updateMembers() {
        tracking.updateMembers(known.otherMembers(_ -> true));
        monitors.updateMembers(known.namesOfOtherMembers());
    }

    Broker broker() {
        return broker;
    }

    Tracking tracking() {
        return tracking;
    }

    Monitors monitors() {
        return monitors;
    }
}
