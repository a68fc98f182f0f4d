package io.murmur.client;

import io.murmur.client.internal.routing.Topology;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// A listener's registration for changes of the membership. See [MurmurClient#watchMembers]. Thread-safe.
public final class MemberWatch implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(MemberWatch.class.getName());
    private static final long POLL_MILLIS = 100;

    private final Supplier<List<Topology.Node>> members;
    private final Consumer<MemberEvent> listener;
    private final BooleanSupplier isClientClosed;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("murmur-client-members", true));
    private List<Topology.Node> reported = List.of();

    /// The watch compares the client's copy of the topology with what it has reported. So no events queue up behind a
    /// slow listener, and the network thread never waits for one.
    MemberWatch(Supplier<List<Topology.Node>> members, Consumer<MemberEvent> listener, BooleanSupplier isClientClosed) {
        this.members = members;
        this.listener = listener;
        this.isClientClosed = isClientClosed;
        Future<?> unused = thread.scheduleWithFixedDelay(this::reportChanges, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void reportChanges() {
        if (isClientClosed.getAsBoolean()) {
            close();
        }
        List<Topology.Node> current = members.get();
        if (!current.equals(reported)) {
            changes(reported, current).forEach(this::deliver);
            reported = current;
        }
    }

    private void deliver(MemberEvent event) {
        if (!thread.isShutdown()) {
            CompletableFuture.runAsync(() -> listener.accept(event), Runnable::run)
                    .exceptionally(failure -> {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "A membership listener has failed, and gets the next event",
                                failure);
                        return null;
                    })
                    .join();
        }
    }

    static List<MemberEvent> changes(List<Topology.Node> before, List<Topology.Node> after) {
        Map<String, Topology.Node> remaining = new LinkedHashMap<>();
        before.forEach(node -> remaining.put(node.name(), node));
        List<MemberEvent> events = new ArrayList<>();
        for (Topology.Node node : after) {
            Topology.Node previous = remaining.remove(node.name());
            if (previous == null) {
                events.add(event(MemberEvent.Kind.JOINED, node));
            }
            if (node.isReachable() != (previous == null || previous.isReachable())) {
                events.add(event(node.isReachable() ? MemberEvent.Kind.REACHABLE : MemberEvent.Kind.UNREACHABLE, node));
            }
        }
        remaining.values().forEach(node -> events.add(event(MemberEvent.Kind.LEFT, node)));
        return events;
    }

    private static MemberEvent event(MemberEvent.Kind kind, Topology.Node node) {
        return new MemberEvent(kind, node.name(), node.zone());
    }

    /// Ends the watch. A call of the listener that has begun may still be running.
    @Override
    public void close() {
        thread.shutdown();
    }
}
