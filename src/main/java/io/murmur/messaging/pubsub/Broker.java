package io.murmur.messaging.pubsub;

import io.murmur.bytes.MalformedBytes;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The publish/subscribe broker of one node. It knows the topics of all reachable nodes, and forwards each message to
/// the nodes that have subscribers for it.
///
/// Thread-safe. No method blocks or calls into a connection. Callers must not change the arrays that they pass.
public final class Broker {

    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);

    /// The backlog for one node or event loop above which publishers are rejected.
    private static final long BACKLOG_BYTES_SOFT = 16L << 20;
    /// The backlog above which messages are dropped. It limits messages that cannot be rejected, such as keyspace
    /// events.
    private static final long BACKLOG_BYTES_HARD = 48L << 20;

    /// The services that the broker needs from its node.
    public interface Host {

        /// Sends a frame, which may be lost, delayed or duplicated. Called on the broker's loop.
        void send(NodeId to, BrokerFrame frame);

        /// Returns the setting that was stored before this process started.
        EventSetting stored();

        /// Stores a setting durably. Settings are stored in the order of the calls.
        CompletableFuture<?> store(EventSetting setting);
    }

    private final BrokerSettings settings;
    private final long bootId;
    private final Loop loop;
    private final Host host;
    private final BrokerStatistics statistics = new BrokerStatistics();
    private final TopicCounts localCounts = new TopicCounts();
    private final Map<Loop, FanOut> fanOuts = new LinkedHashMap<>();
    private final Map<NodeId, RemoteBroker> remotes = new TreeMap<>();
    private final Map<RelayedService, BiConsumer<NodeId, byte[]>> relayReceivers = new ConcurrentHashMap<>();
    private volatile EventSetting eventSetting;
    private long subscriptionBytes;
    private long lastStreamNumber;
    private boolean isFlushDue;
    private boolean isTickDue;

    /// @param bootId the id that distinguishes this process from other processes of the same node
    /// @param loop the event loop that sends the frames
    public Broker(BrokerSettings settings, long bootId, Loop loop, Host host) {
        this.settings = settings;
        this.bootId = bootId;
        this.loop = loop;
        this.host = host;
        this.eventSetting = host.stored();
    }

    public BrokerStatistics statistics() {
        return statistics;
    }

    /// Creates a subscriber without subscriptions. Must be called on the event loop of its connection.
    public synchronized Subscriber subscriber(Subscriber.Outlet outlet) {
        FanOut fanOut = fanOuts.computeIfAbsent(
                outlet.loop(), eventLoop -> new FanOut(eventLoop, settings.unreadBytesMax(), statistics));
        Subscriber subscriber = new Subscriber(this, fanOut, outlet);
        fanOut.add(subscriber);
        return subscriber;
    }

    /// Changes the subscriber count of each topic by `delta`. The result completes when all reachable nodes know the
    /// new counts.
    ///
    /// @param localSide queues the change on the subscriber's event loop. It runs under the broker's lock, so no
    ///     message can come between it and the new counts
    synchronized CompletionStage<?> changeSubscriptions(
            List<Topic> topics, int delta, Supplier<CompletableFuture<?>> localSide) {
        long addedBytes = delta * topics.stream().mapToLong(Topic::weight).sum();
        long bytes = subscriptionBytes + addedBytes;
        if (addedBytes > settings.subscriptionBytesMax()) {
            throw new CommandError(
                    "TOOLARGE",
                    "these subscriptions alone exceed murmur.redis.pubsub.subscription-bytes-max; not executed");
        } else if (bytes > settings.subscriptionBytesMax()) {
            throw new RejectedExecutionException("this node has reached its memory limit for subscriptions"
                    + " (murmur.redis.pubsub.subscription-bytes-max); not executed");
        }
        subscriptionBytes = bytes;
        statistics.subscriptions().add((long) delta * topics.size());
        for (Topic topic : topics) {
            localCounts.set(topic, localCounts.countOf(topic) + delta);
            sendToAll(new Update.Subscribed(topic, localCounts.countOf(topic)));
        }
        return topics.isEmpty()
                ? localSide.get()
                : CompletableFuture.allOf(localSide.get(), acknowledgedBy(remotes.values()));
    }

    /// Publishes a message on all reachable nodes.
    ///
    /// @return the number of receivers, once the message is in their mailboxes
    /// @throws RejectedExecutionException if too many messages are in flight. The message is then not delivered at
    ///     all
    public synchronized CompletionStage<Long> publish(Topic channel, byte[] payload) {
        List<RemoteBroker> targets = remotesWith(remote -> remote.wants(channel));
        List<Topic> localSide = localCounts.matching(channel);
        if (targets.stream().anyMatch(remote -> remote.backlogBytes() > BACKLOG_BYTES_SOFT)
                || (!localSide.isEmpty()
                        && fanOuts.values().stream().anyMatch(fanOut -> fanOut.backlogBytes() > BACKLOG_BYTES_SOFT))) {
            throw new RejectedExecutionException(
                    "too many messages to subscribers are in flight; not executed, try again a little later");
        }
        statistics.published().increment();
        deliver(localSide, channel, payload);
        long localReceivers = localSide.stream().mapToLong(localCounts::countOf).sum();
        CompletableFuture<Long> receivers = localSide.isEmpty()
                ? CompletableFuture.completedFuture(localReceivers)
                : whenDelivered().thenApply(_ -> localReceivers);
        forward(targets, channel, payload);
        for (RemoteBroker remote : targets) {
            receivers = receivers.thenCombine(countReceiversAt(remote, channel), Long::sum);
        }
        return receivers;
    }

    /// Returns the number of receivers at another node, once that node has acknowledged the message. If its topics
    /// are already known, they are counted now, because a subscriber may leave as soon as it has the message.
    private static CompletionStage<Long> countReceiversAt(RemoteBroker remote, Topic channel) {
        boolean hasTopicList = remote.hasAllTopics();
        long knownReceivers = remote.counts().receivers(channel);
        return remote.whenAcknowledged(1)
                .thenApply(hasArrived -> !hasArrived
                        ? 0
                        : hasTopicList ? knownReceivers : remote.counts().receivers(channel));
    }

    /// Delivers a message only to the subscribers of this node.
    public synchronized void deliverLocally(byte[] channel, byte[] payload, boolean isSharded) {
        Topic topic = Topic.channel(channel, isSharded);
        deliver(localCounts.matching(topic), topic, payload);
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

    /// Returns a future that completes when all earlier messages are in the mailboxes of this node.
    private CompletableFuture<?> whenDelivered() {
        return CompletableFuture.allOf(fanOuts.values().stream()
                .map(fanOut -> fanOut.runInOrder(() -> {}))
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

    /// Returns the number of subscribers on all reachable nodes that would receive a message, including pattern
    /// subscribers.
    public synchronized long receivers(byte[] channel, boolean isSharded) {
        Topic topic = Topic.channel(channel, isSharded);
        return tables(true).stream().mapToLong(table -> table.receivers(topic)).sum();
    }

    /// Returns the number of subscribers of a topic on this node, or on all reachable nodes if `isClusterWide` is
    /// true.
    public synchronized long subscribers(Topic topic, boolean isClusterWide) {
        return tables(isClusterWide).stream()
                .mapToLong(table -> table.countOf(topic))
                .sum();
    }

    /// Returns the topics of a kind that have subscribers on this node, or on any reachable node if `isClusterWide` is
    /// true.
    public synchronized List<Topic> topics(Topic.Kind kind, boolean isClusterWide) {
        return tables(isClusterWide).stream()
                .flatMap(table -> table.topics().stream())
                .filter(topic -> topic.kind() == kind)
                .distinct()
                .toList();
    }

    /// Returns the number of topics of a kind that have subscribers on this node.
    public synchronized int localTopicCount(Topic.Kind kind) {
        return localCounts.size(kind);
    }

    /// Returns a future that completes when all nodes that have just become reachable have sent their topics.
    public synchronized CompletionStage<?> whenTopicsKnown() {
        return acknowledgedBy(remotesWith(remote -> !remote.hasAllTopics()));
    }

    private List<TopicCounts> tables(boolean isClusterWide) {
        List<TopicCounts> tables = new ArrayList<>(List.of(localCounts));
        remotesWith(remote -> isClusterWide && remote.isOpen()).forEach(remote -> tables.add(remote.counts()));
        return tables;
    }

    /// Returns the classes of keyspace events that are published.
    public EventClasses events() {
        EventSetting setting = eventSetting;
        return setting.version() == 0 ? settings.events() : setting.classes();
    }

    /// Returns whether keyspace events of a class are published. Takes no lock.
    ///
    /// @param kind the letter of the class in `notify-keyspace-events`
    public boolean wantsEvents(char kind) {
        return events().publishes(kind);
    }

    /// Sets the keyspace events of the whole cluster. The result completes when this node has stored the setting
    /// and all reachable nodes know it.
    public synchronized CompletionStage<?> setEvents(EventClasses classes, long wallMillis) {
        CompletableFuture<?> stored =
                adoptEventSetting(new EventSetting(Math.max(wallMillis, eventSetting.version() + 1), classes));
        return CompletableFuture.allOf(stored, acknowledgedBy(remotes.values()));
    }

    private CompletableFuture<?> adoptEventSetting(EventSetting setting) {
        if (!setting.replaces(eventSetting)) {
            return CompletableFuture.completedFuture(false);
        }
        eventSetting = setting;
        sendToAll(new Update.EventsSet(setting));
        return host.store(setting);
    }

    /// Delivers a keyspace event only to the subscribers of this node, if its class is enabled.
    public void publishKeyEventLocally(char kind, String event, Key key) {
        events().announce(kind, event, key, (channel, payload) -> deliverLocally(channel, payload, false));
    }

    /// Delivers a keyspace event to the subscribers of all reachable nodes, if its class is enabled.
    public void publishKeyEvent(char kind, String event, Key key) {
        events().announce(kind, event, key, this::deliverEverywhere);
    }

    private synchronized void deliverEverywhere(byte[] name, byte[] payload) {
        Topic channel = Topic.channel(name, false);
        deliver(localCounts.matching(channel), channel, payload);
        forward(remotesWith(remote -> remote.wants(channel)), channel, payload);
    }

    /// Updates the broker's view of another node: the id of its latest process, and whether membership finds it
    /// reachable.
    public synchronized void updatePeer(NodeId node, long remoteBootId, boolean isReachable) {
        RemoteBroker remote = remotes.get(node);
        if (remote == null || remote.bootId() != remoteBootId) {
            if (remote != null) {
                remote.setReachable(false);
            }
            remote = new RemoteBroker(
                    bootId, remoteBootId, frame -> host.send(node, frame), this::beginStream, statistics.dropped());
            remotes.put(node, remote);
        }
        remote.setReachable(isReachable);
        flushSoon();
    }

    /// Creates the stream to another node. It begins with this node's event setting and all its topics.
    private OutgoingStream beginStream() {
        OutgoingStream stream = new OutgoingStream(++lastStreamNumber);
        stream.add(new Update.EventsSet(eventSetting).encode());
        localCounts
                .topics()
                .forEach(topic -> stream.add(new Update.Subscribed(topic, localCounts.countOf(topic)).encode()));
        stream.add(new Update.Listed().encode());
        return stream;
    }

    /// Sends a message of another service through the stream to a node. The message is dropped if that node is
    /// unreachable or far behind. The node must support the service.
    public synchronized void relay(RelayedService service, NodeId to, byte[] message) {
        RemoteBroker remote = remotes.get(to);
        if (remote != null && remote.backlogBytes() <= service.backlogBytesMax()) {
            remote.send(new Update.Relayed(service, Value.ofOwned(message)).encode());
            flushSoon();
        }
    }

    /// Returns the other nodes to which a message can be relayed at the moment.
    public synchronized List<NodeId> reachableNodes() {
        return remotes.entrySet().stream()
                .filter(entry -> entry.getValue().isOpen())
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Sets the receiver of the messages that other nodes [#relay]. It is called without the broker's lock.
    public void setRelayReceiver(RelayedService service, BiConsumer<NodeId, byte[]> receiver) {
        relayReceivers.put(service, receiver);
    }

    /// Handles a frame from the broker of another node.
    public void receive(NodeId from, BrokerFrame frame) {
        List<Update.Relayed> relayed = new ArrayList<>();
        receive(from, frame, relayed::add);
        for (Update.Relayed update : relayed) {
            relayReceivers
                    .getOrDefault(update.service(), (_, _) -> {})
                    .accept(from, update.message().bytes());
        }
    }

    private synchronized void receive(NodeId from, BrokerFrame frame, Consumer<Update.Relayed> relayed) {
        RemoteBroker remote = remotes.get(from);
        // Ignore a frame from a process other than the one that membership has last reported.
        if (remote == null || remote.bootId() != frame.boot()) {
            return;
        }
        try {
            IncomingStream stream = remote.receive(
                    frame,
                    message -> deliver(
                            localCounts.matching(message.channel()),
                            message.channel(),
                            message.payload().bytes()),
                    setting -> {
                        var _ = adoptEventSetting(setting);
                    },
                    relayed);
            if (stream != null) {
                long updates = stream.receivedUpdates();
                // Acknowledge the updates only once their messages are in the local mailboxes.
                var _ = whenDelivered().thenRun(() -> markApplied(remote, stream, updates));
            }
        } catch (MalformedBytes malformed) {
            LOG.warn("Dropped messages for subscribers from node {}: {}", from, malformed.getMessage());
        }
        flushSoon();
    }

    private synchronized void markApplied(RemoteBroker remote, IncomingStream stream, long updates) {
        stream.applied(updates);
        remote.oweReceipt();
        flushSoon();
    }

    private List<RemoteBroker> remotesWith(Predicate<RemoteBroker> filter) {
        return remotes.values().stream().filter(filter).toList();
    }

    private void sendToAll(Update update) {
        byte[] encoded = update.encode();
        remotes.values().forEach(remote -> remote.send(encoded));
        flushSoon();
    }

    private static CompletableFuture<?> acknowledgedBy(Collection<RemoteBroker> remoteBrokers) {
        return CompletableFuture.allOf(
                remoteBrokers.stream().map(remote -> remote.whenAcknowledged(0)).toArray(CompletableFuture<?>[]::new));
    }

    /// Schedules a flush. All updates that are queued before it runs are sent together.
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
