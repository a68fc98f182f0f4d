package io.murmur.messaging.pubsub;

import io.murmur.resp.Replies;
import io.murmur.resp.Reply;
import io.murmur.resp.ReplyEncoder;
import io.murmur.resp.RespVersion;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The subscriptions of one connection. Used only on the connection's event loop, unless a method says otherwise.
public final class Subscriber {

    /// The connection of a subscriber. Its methods are called on its event loop.
    public interface Outlet {

        Loop loop();

        /// Writes pushes from the mailbox, if the socket is writable.
        void writePushes();

        /// Closes the connection at once, and calls [Subscriber#close].
        void disconnect(String reason);
    }

    private final Broker broker;
    private final FanOut fanOut;
    private final Outlet outlet;
    private final Mailbox mailbox;
    private final Set<Topic> topics = new LinkedHashSet<>(2);
    private final Map<Topic.Kind, Integer> counts = new ConcurrentHashMap<>(2);
    /// Whether messages that are still on their way to the mailbox are dropped.
    private boolean isReset;
    private boolean isClosed;

    Subscriber(Broker broker, FanOut fanOut, Outlet outlet) {
        this.broker = broker;
        this.fanOut = fanOut;
        this.outlet = outlet;
        this.mailbox = new Mailbox(fanOut::addUnreadBytes);
    }

    public Mailbox mailbox() {
        return mailbox;
    }

    /// Returns the number of subscriptions of one kind. Thread-safe.
    public int count(Topic.Kind kind) {
        return counts.getOrDefault(kind, 0);
    }

    /// Returns whether the connection has any subscription. Thread-safe.
    public boolean isSubscribed() {
        return count(Topic.Kind.CHANNEL) + count(Topic.Kind.PATTERN) + count(Topic.Kind.SHARD_CHANNEL) > 0;
    }

    /// Subscribes to topics. The caller must pass the result to [#confirm] before it makes another change.
    ///
    /// @return the confirmations, once all reachable nodes know the subscriptions
    /// @throws RejectedExecutionException if the subscriptions would exceed the node's memory limit. None is made
    ///     in that case
    public CompletionStage<List<Reply>> subscribe(List<Topic> requested) {
        List<Topic> added = requested.stream()
                .distinct()
                .filter(topic -> !topics.contains(topic))
                .toList();
        CompletionStage<?> acknowledged = broker.changeSubscriptions(
                added,
                1,
                () -> fanOut.runInOrder(() -> {
                    fanOut.subscribe(this, added);
                    isReset = false;
                    // Hold back messages until the confirmations are in the mailbox.
                    mailbox.hold();
                }));
        List<Reply> confirmations = new ArrayList<>();
        for (Topic topic : requested) {
            counts.merge(topic.kind(), topics.add(topic) ? 1 : 0, Integer::sum);
            confirmations.add(confirmation(
                    topic.kind(), "subscribe", Reply.bulk(topic.name().bytes())));
        }
        return acknowledged.thenApply(_ -> confirmations);
    }

    /// Unsubscribes from topics. The result is used like that of [#subscribe].
    ///
    /// @param requested the topics, or an empty list for all topics of this kind
    public CompletionStage<List<Reply>> unsubscribe(Topic.Kind kind, List<Topic> requested) {
        List<Topic> targets = requested.isEmpty()
                ? topics.stream().filter(topic -> topic.kind() == kind).toList()
                : requested;
        List<Topic> removed = new ArrayList<>();
        List<Reply> confirmations = new ArrayList<>();
        for (Topic topic : targets) {
            if (topics.remove(topic)) {
                removed.add(topic);
                counts.merge(kind, -1, Integer::sum);
            }
            confirmations.add(
                    confirmation(kind, "unsubscribe", Reply.bulk(topic.name().bytes())));
        }
        if (targets.isEmpty()) {
            confirmations.add(confirmation(kind, "unsubscribe", Replies.NULL));
        }
        return removeSubscriptions(removed).thenApply(_ -> confirmations);
    }

    private CompletionStage<?> removeSubscriptions(List<Topic> removed) {
        return broker.changeSubscriptions(
                removed, -1, () -> fanOut.runInOrder(() -> fanOut.unsubscribe(this, removed)));
    }

    private Reply confirmation(Topic.Kind kind, String messageType, Reply name) {
        // As in Redis, shard channels are counted apart from channels and patterns.
        int subscriptionCount =
                kind == Topic.Kind.SHARD_CHANNEL ? count(kind) : count(Topic.Kind.CHANNEL) + count(Topic.Kind.PATTERN);
        return Reply.array(kind.messageType(messageType), name, Reply.number(subscriptionCount));
    }

    /// Puts confirmations into the mailbox. They come after the last message of an unsubscribed topic, and before
    /// the first message of a new topic.
    public void confirm(List<Reply> confirmations, RespVersion protocol) {
        if (!isClosed) {
            mailbox.confirm(confirmations.stream()
                    .map(reply -> new Push(ReplyEncoder.encode(reply, protocol)))
                    .toList());
            wake();
        }
    }

    /// Ends all subscriptions without confirmations. No further message enters the mailbox.
    public void reset() {
        isReset = true;
        removeSubscriptions(List.copyOf(topics));
        topics.clear();
        counts.clear();
    }

    /// Releases all state after the connection has closed.
    public void close() {
        isClosed = true;
        reset();
        mailbox.discard();
        fanOut.remove(this);
    }

    /// Requests a call of [Outlet#writePushes], in turn with the other subscribers.
    public void wake() {
        fanOut.wake(this);
    }

    /// Runs `action` on the event loop if the subscriber has a topic that is not `allowed`. Thread-safe.
    public void runIfAnyForbidden(Predicate<Topic> allowed, Runnable action) {
        outlet.loop()
                .schedule(
                        () -> {
                            if (!topics.stream().allMatch(allowed)) {
                                action.run();
                            }
                        },
                        0);
    }

    boolean acceptsMessages() {
        return !isReset && !isClosed;
    }

    Outlet outlet() {
        return outlet;
    }
}
