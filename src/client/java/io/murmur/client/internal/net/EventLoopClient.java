package io.murmur.client.internal.net;

import io.murmur.client.internal.routing.Address;
import io.murmur.client.internal.routing.Attempt;
import io.murmur.client.internal.routing.Call;
import io.murmur.client.internal.routing.Dispatcher;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Reachability;
import io.murmur.client.internal.routing.RoutingSettings;
import io.murmur.client.internal.routing.Topology;
import io.murmur.client.internal.routing.Transport;
import io.murmur.client.reply.Reply;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Connects the [Dispatcher] to real sockets and timers, and runs it on one Netty event loop thread. Application
/// threads submit their calls through a queue. Thread-safe.
public final class EventLoopClient {

    private static final long BUSY_TICK_MILLIS = 10;
    /// While no call is in flight, only one in this number of ticks does any work.
    private static final int IDLE_TICKS = 5;
    private static final long UNUSED_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /// The maximum number of submitted calls that are dispatched before the event loop serves the sockets again.
    private static final int BATCH_MAX = 1_024;

    /// Receives the messages that nodes push without a request. Called on the event loop.
    public interface PushListener {

        /// Called for each push message. The first element of the message is its type.
        void onPush(Link link, List<Reply> message);

        /// Called when a connection has closed, so that its later push messages are missed.
        void closed(Link link);
    }

    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("murmur-client", true), NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final ConnectionSettings settings;
    private final PushListener pushListener;
    private final Connector connector;
    private final Dispatcher dispatcher;
    private final Sockets sockets = new Sockets();
    private final Queue<Call> submitted = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isDrainScheduled = new AtomicBoolean();
    private final CompletableFuture<Topology> firstTopology = new CompletableFuture<>();
    private volatile @Nullable Topology topology;
    private volatile Reachability reachability = new Reachability(false, false, "");
    private volatile boolean isClosed;
    private @Nullable Connection replyingConnection;
    private int ticks;

    /// Starts the event loop, which begins to contact the seeds.
    public EventLoopClient(RoutingSettings routing, ConnectionSettings settings, PushListener pushListener) {
        this.settings = settings;
        this.pushListener = pushListener;
        this.connector = new Connector(loop, settings);
        this.dispatcher =
                new Dispatcher(routing, sockets, new SecureRandom(), System::currentTimeMillis, System.nanoTime());
        Future<?> unused =
                loop.scheduleWithFixedDelay(() -> loop.execute(this::tick), 0, BUSY_TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Returns a future that completes when the first node has returned the cluster's topology.
    public CompletableFuture<Topology> firstTopology() {
        return firstTopology;
    }

    /// Returns the latest topology, or null if no node has returned one yet.
    public @Nullable Topology topology() {
        return topology;
    }

    public boolean isClosed() {
        return isClosed;
    }

    public Reachability reachability() {
        return reachability;
    }

    /// Returns the connection whose reply is being handled. Returns null unless it is called from the completion of
    /// the call that got this reply.
    public @Nullable Connection replyingConnection() {
        return loop.inEventLoop() ? replyingConnection : null;
    }

    /// Passes a call to the dispatcher. The call's completion runs on the event loop, or on the calling thread if
    /// the client is closed.
    public void submit(Call call) {
        submitted.add(call);
        if (isClosed) {
            refuseSubmitted();
        } else {
            drainSoon();
        }
    }

    private void drainSoon() {
        if (isDrainScheduled.compareAndSet(false, true)) {
            execute(this::drain);
        }
    }

    /// Runs a short task on the event loop, unless the client is closed.
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException closed) {
            refuseSubmitted();
        }
    }

    /// Runs a short task on the event loop after a delay, unless the client is closed.
    public void schedule(Runnable task, long delayNanos) {
        try {
            Future<?> unused = loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            refuseSubmitted();
        }
    }

    /// Runs a short task on the event loop at intervals, until the client is closed.
    public void repeat(Runnable task, long intervalNanos) {
        Future<?> unused = loop.scheduleWithFixedDelay(task, intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
    }

    /// Closes a connection, which drops its watches, and then runs a short task.
    public void disconnect(Link link, Runnable onDone) {
        execute(() -> {
            sockets.close(link, "the client has closed the connection");
            onDone.run();
        });
    }

    /// Ends a call immediately, unless it has already ended.
    public void cancel(Call call, String reason) {
        execute(() -> {
            if (submitted.remove(call)) {
                call.refuse(reason);
            } else {
                dispatcher.cancel(call, reason);
            }
        });
    }

    private void drain() {
        isDrainScheduled.set(false);
        if (topology == null) {
            // A thread that has got a reply must find the topology, even before the next tick.
            publishState();
        }
        long nowNanos = System.nanoTime();
        for (int i = 0; i < BATCH_MAX && !isClosed; i++) {
            Call call = submitted.poll();
            if (call == null) {
                break;
            }
            dispatcher.submit(call, nowNanos);
        }
        dispatcher.advancePipelines(nowNanos);
        sockets.flush();
        // Continue in a scheduled task, so that the event loop serves the sockets first.
        if (!submitted.isEmpty() && !isClosed && isDrainScheduled.compareAndSet(false, true)) {
            schedule(this::drain, 0);
        }
    }

    private void refuseSubmitted() {
        for (Call call = submitted.poll(); call != null; call = submitted.poll()) {
            call.refuse("the client is closed");
        }
    }

    private void tick() {
        boolean isFullTick = ticks++ % IDLE_TICKS == 0;
        if (isClosed || (!isFullTick && dispatcher.isIdle() && topology != null)) {
            return;
        }
        long nowNanos = System.nanoTime();
        dispatcher.tick(nowNanos);
        if (isFullTick) {
            sockets.tick(nowNanos);
        }
        publishState();
    }

    private void publishState() {
        reachability = dispatcher.reachability();
        topology = dispatcher.topology();
        if (topology != null) {
            firstTopology.complete(topology);
        }
    }

    /// Ends all calls, and closes all connections.
    public void close() {
        isClosed = true;
        refuseSubmitted();
        execute(() -> {
            dispatcher.close();
            List.copyOf(sockets.connections.values()).forEach(connection -> connection.close("the client was closed"));
        });
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        connector.close();
    }

    /// Holds all connections, and passes attempts and replies between the dispatcher and Netty.
    private final class Sockets implements Transport, Connection.Listener {

        private final Map<Link, Connection> connections = new HashMap<>();
        private final List<Connection> unflushed = new ArrayList<>();

        @Override
        public void send(Attempt attempt) {
            Connection connection = connections.get(attempt.link());
            if (attempt.needsOpenConnection() && (connection == null || !connection.isOpen())) {
                onAttemptLost(attempt, false, "the connection with the watched keys was closed");
                return;
            }
            if (connection == null) {
                connection = new Connection(attempt.link(), settings, this);
                connections.put(attempt.link(), connection);
                connector.open(connection);
            }
            connection.send(attempt);
        }

        @Override
        public void close(Link link, String reason) {
            Connection connection = connections.get(link);
            if (connection != null) {
                connection.close(reason);
            }
        }

        @Override
        public void closeAll(Address address, String reason) {
            List.copyOf(connections.keySet()).stream()
                    .filter(link -> link.address().equals(address))
                    .forEach(link -> close(link, reason));
        }

        void tick(long nowNanos) {
            for (Connection connection : List.copyOf(connections.values())) {
                Link link = connection.link();
                boolean isClosableWhenUnused = link.isOnDemand() || !dispatcher.usesAddress(link.address());
                if (isClosableWhenUnused && connection.unusedNanos(nowNanos) > UNUSED_NANOS_MAX) {
                    connection.close("it is no longer needed");
                } else {
                    connection.tick(nowNanos);
                }
            }
        }

        @Override
        public void onFlushNeeded(Connection connection) {
            unflushed.add(connection);
            // One flush task serves all connections that are written to before it runs.
            if (unflushed.size() == 1) {
                execute(this::flush);
            }
        }

        void flush() {
            for (int i = 0; i < unflushed.size(); i++) {
                unflushed.get(i).flush();
            }
            unflushed.clear();
        }

        @Override
        public void onReplies(Connection connection, Attempt attempt, List<Reply> replies) {
            replyingConnection = connection;
            dispatcher.onReplies(attempt, replies, System.nanoTime());
            replyingConnection = null;
            if (dispatcher.hasDuePipelines()) {
                drainSoon();
            }
        }

        /// Notifies the dispatcher in a later task, because the dispatcher itself may be closing the connection
        /// right now.
        @Override
        public void onAttemptLost(Attempt attempt, boolean wasSent, String reason) {
            execute(() -> dispatcher.onAttemptLost(attempt, wasSent, reason, System.nanoTime()));
        }

        @Override
        public void onPush(Connection connection, List<Reply> message) {
            pushListener.onPush(connection.link(), message);
        }

        @Override
        public void onClosed(Connection connection) {
            connections.remove(connection.link(), connection);
            pushListener.closed(connection.link());
        }
    }
}
