package io.murmur.pubsub;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Publish and subscribe at one node: knows the topics of all reachable nodes, and passes each message to those that
/// have subscribers for it. Thread-safe; no method blocks or calls a connection. Callers must not change the arrays
/// that they pass.
public final class Broker {

    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

    /// With so much waiting for one node or event loop, publishers are refused.
    private static final long BACKLOG_BYTES_SOFT = 16L << 20;
    /// With so much, messages that cannot be refused are dropped.
    private static final long BACKLOG_BYTES_HARD = 48L << 20;

    /// What a broker needs of its node.
    public interface Host {

        /// Sends a frame, which may be lost, late, or come twice. Called on the loop of the broker.
        void send(NodeId to, BrokerFrame frame);

        /// What the last process has stored.
        EventSetting stored();

        /// Stores a setting durably, after those of earlier calls.
        CompletableFuture<?> store(EventSetting setting);
    }

    private final BrokerSettings settings;
    private final long boot;
    private final Loop loop;
    private final Host host;
    private final BrokerStatistics statistics = new BrokerStatistics();
    private final TopicCounts counts = new TopicCounts();
    private final Map<Loop, FanOut> fanOuts = new LinkedHashMap<>();
    private final Map<NodeId, RemoteBroker> remotes = new TreeMap<>();
    private volatile EventSetting eventSetting;
    private volatile BiConsumer<NodeId, byte[]> relayReceiver = (_, _) -> {};
    private long subscriptionBytes;
    private long streams;
    private boolean isFlushDue;
    private boolean isTickDue;

    /// @param boot tells this process from others of its node
    /// @param loop sends the frames
    public Broker(BrokerSettings settings, long boot, Loop loop, Host host) {
        this.settings = settings;
        this.boot = boot;
        this.loop = loop;
        this.host = host;
        this.eventSetting = host.stored();
    }

    public BrokerStatistics statistics() {
        return statistics;
    }

    /// A subscriber without subscriptions. Called on the event loop of its connection.
    public synchronized Subscriber subscriber(Subscriber.Outlet outlet) {
        FanOut fanOut =
                fanOuts.computeIfAbsent(outlet.loop(), its -> new FanOut(its, settings.unreadBytesMax(), statistics));
        Subscriber subscriber = new Subscriber(this, fanOut, outlet);
        fanOut.add(subscriber);
        return subscriber;
    }

    /// Counts `by` more subscribers for each topic, and completes when all reachable nodes know.
    ///
    /// @param here queues the change at its event loop; no message comes between that and the new counts
    synchronized CompletionStage<?> change(List<Topic> topics, int by, Supplier<CompletableFuture<?>> here) {
        long bytes = subscriptionBytes
                + by * topics.stream().mapToLong(Topic::weight).sum();
        if (bytes > settings.subscriptionBytesMax()) {
            throw new RejectedExecutionException(
                    "this node has no room for more subscriptions (murmur.redis.pubsub.subscription-bytes-max); not"
                            + " executed");
        }
        subscriptionBytes = bytes;
        statistics.subscriptions().add((long) by * topics.size());
        for (Topic topic : topics) {
            counts.set(topic, counts.of(topic) + by);
            tellAll(new Update.Subscribed(topic, counts.of(topic)));
        }
        return topics.isEmpty() ? here.get() : CompletableFuture.allOf(here.get(), acknowledgedBy(remotes.values()));
    }

    /// Publishes a message on all reachable nodes.
    ///
    /// @return the number of receivers, once the message is in their mailboxes
    /// @throws RejectedExecutionException when too many messages are on their way; nobody gets this one then
    public synchronized CompletionStage<Long> publish(Topic channel, byte[] payload) {
        List<RemoteBroker> targets = remotesWith(remote -> remote.wants(channel));
        List<Topic> here = counts.matching(channel);
        if (targets.stream().anyMatch(remote -> remote.backlogBytes() > BACKLOG_BYTES_SOFT)
                || (!here.isEmpty()
                        && fanOuts.values().stream().anyMatch(fanOut -> fanOut.backlogBytes() > BACKLOG_BYTES_SOFT))) {
            throw new RejectedExecutionException(
                    "too many messages are on their way to subscribers; not executed, try again a little later");
        }
        statistics.published().increment();
        deliver(here, channel, payload);
        long local = here.stream().mapToLong(counts::of).sum();
        CompletableFuture<Long> receivers = here.isEmpty()
                ? CompletableFuture.completedFuture(local)
                : delivered().thenApply(_ -> local);
        forward(targets, channel, payload);
        for (RemoteBroker remote : targets) {
            receivers = receivers.thenCombine(receiversAt(remote, channel), Long::sum);
        }
        return receivers;
    }

    /// Counts now if the topics of that node are known, since a subscriber may leave as soon as it has the message.
    private static CompletionStage<Long> receiversAt(RemoteBroker remote, Topic channel) {
        boolean isKnown = remote.isListed();
        long known = remote.counts().receivers(channel);
        return remote.acknowledged(1)
                .thenApply(hasArrived ->
                        !hasArrived ? 0 : isKnown ? known : remote.counts().receivers(channel));
    }

    /// Passes a message to the subscribers of this node only.
    public synchronized void deliverHere(byte[] channel, byte[] payload, boolean isSharded) {
        Topic topic = Topic.channel(channel, isSharded);
        deliver(counts.matching(topic), topic, payload);
    }

    private void deliver(List<Topic> topics, Topic channel, byte[] payload) {
        for (Topic topic : topics) {
            byte[] encoded = null;
            for (FanOut fanOut : fanOuts.values()) {
                if (fanOut.backlogBytes() > BACKLOG_BYTES_HARD) {
                    fanOut.drop(topic);
                } else {
                    encoded = encoded == null ? Push.encode(topic, channel, payload) : encoded;
                    fanOut.deliver(topic, new Push(encoded));
                }
            }
        }
    }

    /// Completes when all messages so far are in the mailboxes of this node.
    private CompletableFuture<?> delivered() {
        return CompletableFuture.allOf(fanOuts.values().stream()
                .map(fanOut -> fanOut.inOrder(() -> {}))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void forward(List<RemoteBroker> targets, Topic channel, byte[] payload) {
        if (targets.isEmpty()) {
            return;
        }
        byte[] update = new Update.Published(channel, Value.ofOwned(payload)).encode();
        for (RemoteBroker remote : targets) {
            if (remote.backlogBytes() > BACKLOG_BYTES_HARD) {
                statistics.dropped().increment();
            } else {
                remote.send(update);
            }
        }
        flushSoon();
    }

    /// How many subscribers of all reachable nodes would get a message, those of patterns included.
    public synchronized long receivers(byte[] channel, boolean isSharded) {
        Topic topic = Topic.channel(channel, isSharded);
        return tables(true).stream().mapToLong(table -> table.receivers(topic)).sum();
    }

    /// How many subscribers a topic has at this node, or at all reachable ones.
    public synchronized long subscribers(Topic topic, boolean everywhere) {
        return tables(everywhere).stream().mapToLong(table -> table.of(topic)).sum();
    }

    /// The topics of a kind that have subscribers at this node, or at any reachable one.
    public synchronized List<Topic> topics(Topic.Kind kind, boolean everywhere) {
        return tables(everywhere).stream()
                .flatMap(table -> table.topics().stream())
                .filter(topic -> topic.kind() == kind)
                .distinct()
                .toList();
    }

    /// How many topics of a kind have subscribers at this node.
    public synchronized int topicsHere(Topic.Kind kind) {
        return counts.size(kind);
    }

    /// Completes when nodes that have just become reachable have told their topics.
    public synchronized CompletionStage<?> informed() {
        return acknowledgedBy(remotesWith(remote -> !remote.isListed()));
    }

    private List<TopicCounts> tables(boolean everywhere) {
        List<TopicCounts> tables = new ArrayList<>(List.of(counts));
        remotesWith(remote -> everywhere && remote.isOpen()).forEach(remote -> tables.add(remote.counts()));
        return tables;
    }

    /// The keyspace events that are published.
    public EventClasses events() {
        EventSetting set = eventSetting;
        return set.version() == 0 ? settings.events() : set.classes();
    }

    /// Whether keyspace events of a class are published. Takes no lock.
    ///
    /// @param kind the letter of the class in `notify-keyspace-events`
    public boolean wantsEvents(char kind) {
        return events().publishes(kind);
    }

    /// Sets the keyspace events of the cluster. Completes when this node has stored them and all reachable ones know
    /// them.
    public synchronized CompletionStage<?> setEvents(EventClasses classes, long wallMillis) {
        CompletableFuture<?> stored =
                learn(new EventSetting(Math.max(wallMillis, eventSetting.version() + 1), classes));
        return CompletableFuture.allOf(stored, acknowledgedBy(remotes.values()));
    }

    private CompletableFuture<?> learn(EventSetting setting) {
        if (!setting.replaces(eventSetting)) {
            return CompletableFuture.completedFuture(false);
        }
        eventSetting = setting;
        tellAll(new Update.EventsSet(setting));
        return host.store(setting);
    }

    /// Passes a keyspace event to the subscribers of this node only, if its class is published.
    public void keyEventHere(char kind, String event, Key key) {
        events().announce(kind, event, key, (channel, payload) -> deliverHere(channel, payload, false));
    }

    /// Passes a keyspace event to the subscribers of all reachable nodes, if its class is published.
    public void keyEvent(char kind, String event, Key key) {
        events().announce(kind, event, key, this::deliverEverywhere);
    }

    private synchronized void deliverEverywhere(byte[] name, byte[] payload) {
        Topic channel = Topic.channel(name, false);
        deliver(counts.matching(channel), channel, payload);
        forward(remotesWith(remote -> remote.wants(channel)), channel, payload);
    }

    /// Tells which process of another node membership has heard last, and whether it is reachable.
    public synchronized void see(NodeId node, long itsBoot, boolean isReachable) {
        RemoteBroker remote = remotes.get(node);
        if (remote == null || remote.boot() != itsBoot) {
            if (remote != null) {
                remote.reach(false);
            }
            remote = new RemoteBroker(
                    boot, itsBoot, frame -> host.send(node, frame), this::beginStream, statistics.dropped());
            remotes.put(node, remote);
        }
        remote.reach(isReachable);
        flushSoon();
    }

    private OutgoingStream beginStream() {
        OutgoingStream stream = new OutgoingStream(++streams);
        stream.add(new Update.EventsSet(eventSetting).encode());
        counts.topics().forEach(topic -> stream.add(new Update.Subscribed(topic, counts.of(topic)).encode()));
        stream.add(new Update.Listed().encode());
        return stream;
    }

    /// Sends a message of another service through the stream to a node. It is dropped if that node is unreachable or
    /// far behind. The node must support `Feature.TRACKING`.
    public synchronized void relay(NodeId to, byte[] message) {
        RemoteBroker remote = remotes.get(to);
        // The other half is for publishers.
        if (remote != null && remote.backlogBytes() <= BACKLOG_BYTES_SOFT / 2) {
            remote.send(new Update.Relayed(Value.ofOwned(message)).encode());
            flushSoon();
        }
    }

    /// Sets the receiver of what other nodes [#relay]. It is called without the lock of the broker.
    public void whenRelayed(BiConsumer<NodeId, byte[]> receiver) {
        relayReceiver = receiver;
    }

    /// Takes what the broker of another node has sent.
    public void receive(NodeId from, BrokerFrame frame) {
        List<Value> relayed = new ArrayList<>();
        receive(from, frame, relayed::add);
        relayed.forEach(message -> relayReceiver.accept(from, message.bytes()));
    }

    private synchronized void receive(NodeId from, BrokerFrame frame, Consumer<Value> relayed) {
        RemoteBroker remote = remotes.get(from);
        if (remote == null || remote.boot() != frame.boot()) {
            return;
        }
        try {
            IncomingStream stream = remote.take(
                    frame,
                    message -> deliver(
                            counts.matching(message.channel()),
                            message.channel(),
                            message.payload().bytes()),
                    setting -> {
                        var _ = learn(setting);
                    },
                    relayed);
            if (stream != null) {
                long updates = stream.updates();
                var _ = delivered().thenRun(() -> applied(remote, stream, updates));
            }
        } catch (MalformedBytes fault) {
            LOG.warn("Dropped messages for subscribers from node {}: {}", from, fault.getMessage());
        }
        flushSoon();
    }

    private synchronized void applied(RemoteBroker remote, IncomingStream stream, long updates) {
        stream.applied(updates);
        remote.oweReceipt();
        flushSoon();
    }

    private List<RemoteBroker> remotesWith(Predicate<RemoteBroker> wanted) {
        return remotes.values().stream().filter(wanted).toList();
    }

    private void tellAll(Update update) {
        byte[] encoded = update.encode();
        remotes.values().forEach(remote -> remote.send(encoded));
        flushSoon();
    }

    private static CompletableFuture<?> acknowledgedBy(Collection<RemoteBroker> asked) {
        return CompletableFuture.allOf(
                asked.stream().map(remote -> remote.acknowledged(0)).toArray(CompletableFuture<?>[]::new));
    }

    /// All that comes until the loop gets to it leaves in one frame for each node.
    private void flushSoon() {
        if (!isFlushDue && !remotes.isEmpty()) {
            isFlushDue = true;
            loop.schedule(this::flush, 0);
        }
    }

    private synchronized void flush() {
        isFlushDue = false;
        for (RemoteBroker remote : remotes.values()) {
            remote.flush();
            if (!isTickDue && remote.needsTicks()) {
                isTickDue = true;
                loop.schedule(this::tick, RemoteBroker.TICK_MILLIS);
            }
        }
    }

    private synchronized void tick() {
        isTickDue = false;
        remotes.values().forEach(RemoteBroker::tick);
        flushSoon();
    }
}
