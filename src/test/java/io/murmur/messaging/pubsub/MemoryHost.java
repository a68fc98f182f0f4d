package io.murmur.messaging.pubsub;

import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/// A broker host for tests that keeps its state in memory.
public final class MemoryHost implements Broker.Host {

    private final BiConsumer<NodeId, BrokerFrame> network;
    private EventSetting stored = EventSetting.UNSET;

    MemoryHost(BiConsumer<NodeId, BrokerFrame> network) {
        this.network = network;
    }

    /// Returns a broker that knows no other node.
    public static Broker alone(BrokerSettings settings) {
        return new Broker(settings, 1, (_, _) -> {}, new MemoryHost((_, _) -> {}));
    }

    @Override
    public void send(NodeId to, BrokerFrame frame) {
        network.accept(to, frame);
    }

    @Override
    public EventSetting stored() {
        return stored;
    }

    @Override
    public CompletableFuture<?> store(EventSetting setting) {
        stored = EventSetting.decode(setting.encode());
        return CompletableFuture.completedFuture(true);
    }
}
