package io.murmur.messaging.pubsub;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Delivers messages to the subscribers of one event loop. It works in time slices, so that the loop can do its other
/// work in between.
///
/// Messages and subscription changes go through one queue, to which any thread may add. Everything else runs on the
/// loop. A message is first put into the [Mailbox] of each subscriber, which is cheap. The mailboxes are then written
/// to their sockets in turn, so that one system call sends all messages that have accumulated for a subscriber.
///
/// A slice lasts half as long as the loop's other work took, between 0.05 and 5 ms. Topics with up to 64 subscribers
/// have a separate write queue, so that they do not wait for larger topics.
final class FanOut {

    /// The bounds on the length of a slice, which is half the time of the loop's preceding work.
    private static final long SLICE_NANOS_MIN = 50_000;
    private static final long SLICE_NANOS_MAX = 5_000_000;
    /// The number of mailboxes that one step fills. It is also the largest number of subscribers of a small topic.
    private static final int SMALL_TOPIC_MAX = 64;
    /// The limits of one round, in mailbox entries and in message bytes. At either limit, no more messages are
    /// taken until all waiting sockets have had their turn. This slows publishers to the speed of this node, but
    /// never to that of a slow subscriber.
    private static final int ROUND_ENTRIES = 256 << 10;
    private static final int ROUND_BYTES = 256 << 10;

    private final Loop loop;
    private final long unreadBytesMax;
    private final BrokerStatistics statistics;
    private final ConcurrentLinkedQueue<Runnable> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong backlogBytes = new AtomicLong();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    /// The topics that have lost a message, and whose subscribers are about to be disconnected.
    private final Set<Topic> overrunTopics = ConcurrentHashMap.newKeySet();
    /// All subscribers, each with the write queue that its last message used.
    private final Map<Subscriber, WriteQueue> writeQueueBySubscriber = new HashMap<>();
    private final Map<Topic, Set<Subscriber>> subscribersByTopic = new HashMap<>();
    private final WriteQueue smallTopicQueue = new WriteQueue();
    private final WriteQueue largeTopicQueue = new WriteQueue();
    /// The subscribers that the current task has not reached yet. [#visitAction] is the action to apply to each.
    private Iterator<Subscriber> remainingSubscribers = Collections.emptyIterator();
    private Consumer<Subscriber> visitAction = _ -> {};
    private @Nullable Push currentPush;
    private long unreadBytes;
    private volatile long scheduledNanos;

    FanOut(Loop loop, long unreadBytesMax, BrokerStatistics statistics) {
        this.loop = loop;
        this.unreadBytesMax = unreadBytesMax;
        this.statistics = statistics;
    }

    /// Queues a message. Thread-safe.
    void deliver(Topic topic, Push push) {
        long weight = push.weight() + topic.weight();
        backlogBytes.addAndGet(weight);
        enqueue(() -> {
            backlogBytes.addAndGet(-weight);
            int count = subscribersByTopic.getOrDefault(topic, Set.of()).size();
            statistics.delivered().add(count);
            WriteQueue writeQueue = count <= SMALL_TOPIC_MAX ? smallTopicQueue : largeTopicQueue;
            writeQueue.count(count, push.weight());
            visitAll(topic, subscriber -> {
                subscriber.mailbox().add(push);
                writeQueue.add(subscriber);
                writeQueueBySubscriber.put(subscriber, writeQueue);
            });
            currentPush = push;
        });
    }

    /// Drops a message and disconnects the subscribers of its topic, so that they know that they missed it.
    /// Thread-safe.
    void drop(Topic topic) {
        statistics.dropped().increment();
        if (overrunTopics.add(topic)) {
            enqueue(() -> {
                overrunTopics.remove(topic);
                visitAll(
                        topic,
                        subscriber -> subscriber
                                .outlet()
                                .disconnect("its messages came faster than this node could send them"));
            });
        }
    }

    /// Runs `action` when all earlier messages are in their mailboxes. Thread-safe.
    CompletableFuture<?> runInOrder(Runnable action) {
        return CompletableFuture.runAsync(action, this::enqueue);
    }

    /// Returns the memory of the queued messages. Thread-safe.
    long backlogBytes() {
        return backlogBytes.get();
    }

    private void enqueue(Runnable task) {
        queue.add(task);
        schedule();
    }

    /// Starts applying an action to the subscribers of a topic. [#fillMailboxes] does the work, a few subscribers
    /// at a time.
    private void visitAll(Topic topic, Consumer<Subscriber> action) {
        remainingSubscribers = subscribersByTopic.getOrDefault(topic, Set.of()).iterator();
        visitAction = action;
    }

    /// Adds subscriptions. Must be called from an [#runInOrder] action.
    void subscribe(Subscriber subscriber, List<Topic> topics) {
        topics.forEach(topic -> subscribersByTopic
                .computeIfAbsent(topic, _ -> new LinkedHashSet<>(2))
                .add(subscriber));
    }

    /// Removes subscriptions. Must be called from an [#runInOrder] action.
    void unsubscribe(Subscriber subscriber, List<Topic> topics) {
        for (Topic topic : topics) {
            Set<Subscriber> topicSubscribers = subscribersByTopic.get(topic);
            if (topicSubscribers != null && topicSubscribers.remove(subscriber) && topicSubscribers.isEmpty()) {
                subscribersByTopic.remove(topic);
            }
        }
    }

    void add(Subscriber subscriber) {
        writeQueueBySubscriber.put(subscriber, smallTopicQueue);
    }

    void remove(Subscriber subscriber) {
        writeQueueBySubscriber.remove(subscriber);
    }

    void wake(Subscriber subscriber) {
        writeQueueBySubscriber.getOrDefault(subscriber, smallTopicQueue).add(subscriber);
        schedule();
    }

    /// Adds `bytes`, which may be negative, to the memory used by the mailboxes.
    void addUnreadBytes(long bytes) {
        unreadBytes += bytes;
        statistics.unreadBytes().add(bytes);
    }

    private void schedule() {
        if (isScheduled.compareAndSet(false, true)) {
            scheduledNanos = System.nanoTime();
            loop.schedule(this::runSlice, 0);
        }
    }

    private void runSlice() {
        long startNanos = System.nanoTime();
        long sliceNanos = Math.clamp((startNanos - scheduledNanos) / 2, SLICE_NANOS_MIN, SLICE_NANOS_MAX);
        try {
            // Spend at most half of the slice on filling mailboxes, and the rest on writing to sockets.
            boolean hasMore = true;
            while (hasMore) {
                hasMore = fillMailboxes() && System.nanoTime() - startNanos < sliceNanos / 2;
            }
            do {
                hasMore = smallTopicQueue.writeOne();
                hasMore |= largeTopicQueue.writeOne();
            } while (hasMore && System.nanoTime() - startNanos < sliceNanos);
            if (unreadBytes > unreadBytesMax) {
                disconnectSlowest();
            }
        } finally {
            // Clear the flag before checking for work. Otherwise a task that another thread adds in between would
            // never run.
            isScheduled.set(false);
            if (remainingSubscribers.hasNext() || !queue.isEmpty() || isWriting() || unreadBytes > unreadBytesMax) {
                schedule();
            }
        }
    }

    private boolean isWriting() {
        return !smallTopicQueue.waitingSubscribers.isEmpty() || !largeTopicQueue.waitingSubscribers.isEmpty();
    }

    /// Does one step of filling mailboxes. Returns false if there was nothing to do, or a limit was reached.
    private boolean fillMailboxes() {
        if (!remainingSubscribers.hasNext()) {
            boolean hasCapacity =
                    smallTopicQueue.hasCapacity() && largeTopicQueue.hasCapacity() && unreadBytes <= unreadBytesMax;
            Runnable task = hasCapacity ? queue.poll() : null;
            if (task == null) {
                return false;
            }
            task.run();
        }
        for (int i = 0; i < SMALL_TOPIC_MAX && remainingSubscribers.hasNext(); i++) {
            Subscriber subscriber = remainingSubscribers.next();
            if (subscriber.acceptsMessages()) {
                visitAction.accept(subscriber);
            }
        }
        if (!remainingSubscribers.hasNext()) {
            // Drop the reference to the message, which may be large.
            visitAction = _ -> {};
            if (currentPush != null) {
                currentPush.onDelivered();
                currentPush = null;
            }
        }
        return true;
    }

    private void disconnectSlowest() {
        Subscriber slowest = Collections.max(
                writeQueueBySubscriber.keySet(),
                Comparator.comparingLong(subscriber -> subscriber.mailbox().bytes()));
        slowest.outlet()
                .disconnect("subscribers left too many messages unread, and this one had the most: "
                        + slowest.mailbox().bytes() + " bytes");
    }

    /// The subscribers that wait for their sockets to be written, and the totals added to their mailboxes in this
    /// round.
    private static final class WriteQueue {
        private final SequencedSet<Subscriber> waitingSubscribers = new LinkedHashSet<>();
        private long entries;
        private long bytes;

        void add(Subscriber subscriber) {
            waitingSubscribers.add(subscriber);
        }

        /// Counts a message. Starts a new round if no subscriber is waiting.
        void count(int receivers, long weight) {
            entries = receivers + (waitingSubscribers.isEmpty() ? 0 : entries);
            bytes = weight + (waitingSubscribers.isEmpty() ? 0 : bytes);
        }

        boolean hasCapacity() {
            return waitingSubscribers.isEmpty() || (entries < ROUND_ENTRIES && bytes < ROUND_BYTES);
        }

        boolean writeOne() {
            if (waitingSubscribers.isEmpty()) {
                return false;
            }
            waitingSubscribers.removeFirst().outlet().writePushes();
            return true;
        }
    }
}
