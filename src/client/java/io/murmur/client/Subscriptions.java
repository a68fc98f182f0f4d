package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Link;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Manages the client's subscriptions. Each channel or pattern is subscribed once, on one node, and its messages are
/// passed to all its [Subscription]s. Thread-safe.
final class Subscriptions {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// A channel or a pattern.
    private record TopicName(String text, boolean isPattern) {
        Command command(String verb) {
            return Command.of(isPattern ? "P" + verb : verb, text);
        }
    }

    /// The state of one subscribed channel or pattern.
    private static final class Topic {
        private final List<Subscription> subscriptions = new ArrayList<>();
        /// The outcome of the first attempt.
        private final CompletableFuture<Outcome> firstOutcome = new CompletableFuture<>();
        /// The connection that has the subscription, or null while the request to subscribe is pending.
        private @Nullable Link link;
    }

    private final Map<TopicName, Topic> topics = new HashMap<>();
    private final ExecutorService executor =
            Executors.newCachedThreadPool(new DefaultThreadFactory("murmur-client-subscriber", true));
    private final Caller caller;

    Subscriptions(Caller caller) {
        this.caller = caller;
    }

    /// Subscribes to a channel or pattern, and waits until a node has confirmed the subscription.
    Subscription subscribe(String text, boolean isPattern, Subscriber subscriber) {
        TopicName name = new TopicName(text, isPattern);
        Subscription subscription = new Subscription(subscriber, executor, ended -> remove(name, ended));
        Outcome outcome = add(name, subscription).join();
        if (outcome.kind() != Outcome.Kind.ANSWERED) {
            subscription.close();
            throw new NotExecutedException(
                    "the subscription", outcome.reason(), outcome.reply().errorCode());
        }
        return subscription;
    }

    private synchronized CompletableFuture<Outcome> add(TopicName name, Subscription subscription) {
        Topic existing = topics.get(name);
        Topic topic = existing != null ? existing : new Topic();
        topic.subscriptions.add(subscription);
        if (existing == null) {
            topics.put(name, topic);
            request(name, topic);
        }
        return topic.firstOutcome;
    }

    private void request(TopicName name, Topic topic) {
        caller.send(
                Request.of(name.command("SUBSCRIBE")).onConnection(Link.SUBSCRIPTIONS),
                caller.deadline(),
                outcome -> onSubscribeOutcome(name, topic, outcome));
    }

    /// Handles the outcome of a request to subscribe. Only a failed first attempt is final. A failed resubscription
    /// is retried, and a successful one reports a gap.
    private synchronized void onSubscribeOutcome(TopicName name, Topic topic, Outcome outcome) {
        boolean isFirst = topic.firstOutcome.complete(outcome);
        boolean isSubscribed = outcome.kind() == Outcome.Kind.ANSWERED;
        topic.link = isSubscribed ? outcome.link() : null;
        if (topic.subscriptions.isEmpty() || (isFirst && !isSubscribed)) {
            drop(name, topic);
        } else if (!isSubscribed) {
            caller.loop().schedule(() -> request(name, topic), RETRY_NANOS);
        } else if (!isFirst) {
            topic.subscriptions.forEach(Subscription::reportGap);
        }
    }

    private synchronized void remove(TopicName name, Subscription subscription) {
        Topic topic = topics.get(name);
        // While a request to subscribe is pending, the handler of its outcome drops an unused topic.
        if (topic != null
                && topic.subscriptions.remove(subscription)
                && topic.subscriptions.isEmpty()
                && topic.link != null) {
            drop(name, topic);
        }
    }

    private void drop(TopicName name, Topic topic) {
        topics.remove(name, topic);
        if (topic.link != null) {
            Request request = new Request(
                    List.of(name.command("UNSUBSCRIBE")), false, Link.SUBSCRIPTIONS, topic.link, null, false);
            caller.send(request, caller.deadline(), outcome -> {});
        }
    }

    /// Delivers a push message of the form `message channel content` or `pmessage pattern channel content`.
    synchronized void onPush(Link link, List<Reply> push) {
        Topic topic = topics.get(new TopicName(push.get(1).toString(), push.size() == 4));
        if (topic != null && link.equals(topic.link)) {
            Message message = new Message(push.get(push.size() - 2).toString(), push.get(push.size() - 1));
            topic.subscriptions.forEach(subscription -> subscription.deliver(message));
        }
    }

    /// Resubscribes all topics that were on a closed connection.
    synchronized void onConnectionClosed(Link link) {
        for (Map.Entry<TopicName, Topic> entry : List.copyOf(topics.entrySet())) {
            if (link.equals(entry.getValue().link)) {
                entry.getValue().link = null;
                request(entry.getKey(), entry.getValue());
            }
        }
    }

    synchronized void close() {
        List<Topic> allTopics = List.copyOf(topics.values());
        topics.clear();
        allTopics.forEach(topic -> topic.subscriptions.forEach(Subscription::close));
        executor.shutdown();
    }
}
