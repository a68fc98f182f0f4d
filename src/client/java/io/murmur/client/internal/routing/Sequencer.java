package io.murmur.client.internal.routing;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Keeps the calls of one pipeline in order on each key. Only the [Dispatcher] drives it. Not thread-safe.
///
/// Retries can reorder operations that are in flight together. The order therefore rests on three rules:
///
/// 1. A key has at most one operation in flight. The next one starts when no attempt of it can take effect any more.
/// 2. After an unknown outcome that time never comes, so all later calls on the key are refused.
/// 3. The calls of a [Batch] are sent again in another form only if the batch has certainly not been executed.
///
/// An operation is a single call, or a batch of the calls that have queued up meanwhile. Batches grow with the load,
/// and no call waits for a timer. Keys that may share a transaction also share their batches.
public final class Sequencer {

    private static final String BLOCKED =
            "an earlier command on its key has an unknown outcome, and could still overtake it";

    /// A call that has not ended. Until it is sent, it is in the queue of each of its keys.
    private static final class Entry {
        final Call call;
        final List<KeyQueue> queues = new ArrayList<>(1);
        boolean mustGoAlone;

        Entry(Call call) {
            this.call = call;
            this.mustGoAlone = !Batch.mayContain(command());
        }

        Command command() {
            return call.request().command();
        }
    }

    private static final class KeyQueue {
        final byte[] key;
        final Deque<Entry> waiting = new ArrayDeque<>(1);

        /// The operation in flight on this key, or null if there is none.
        @Nullable
        Operation holder;

        /// Whether a call on this key has an unknown outcome.
        boolean isBlocked;
        /// The scope of a leaderless key, which shares no batch with other keys.
        @Nullable
        Scope ownScope;

        KeyQueue(byte[] key) {
            this.key = key;
        }
    }

    /// The calls that are sent together.
    private static final class Operation {
        final List<Entry> entries = new ArrayList<>(1);
        final List<KeyQueue> queues = new ArrayList<>(1);
        long bytes;
    }

    /// The keys that may share a transaction. They have one batch in flight at a time.
    private static final class Scope {
        final BatchLimit limit = new BatchLimit();
        final Set<KeyQueue> readyQueues = new LinkedHashSet<>();
        boolean isBusy;
    }

    /// An operation that has ended.
    ///
    /// @param scope null unless the operation is a batch
    private record Ended(
            Operation operation, @Nullable Scope scope, Request request, long sentNanos, Outcome outcome) {}

    private final long timeoutNanos;
    private final Map<ByteBuffer, KeyQueue> queues = new HashMap<>();
    private final Map<String, Scope> scopes = new HashMap<>();

    // The work for the next `advance`.
    private final Deque<Entry> withoutKeys = new ArrayDeque<>();
    private final Deque<Ended> ended = new ArrayDeque<>();
    private final Deque<KeyQueue> changedQueues = new ArrayDeque<>();
    private final Set<Scope> changedScopes = new LinkedHashSet<>();

    /// Creates the state of a new pipeline.
    ///
    /// @param timeoutNanos the timeout of each call, which starts when the call is sent
    public Sequencer(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /// Queues a call behind the earlier calls on its keys.
    void add(Call call) {
        Entry entry = new Entry(call);
        for (byte[] key : call.request().keys()) {
            KeyQueue queue = queues.computeIfAbsent(ByteBuffer.wrap(key), unused -> new KeyQueue(key));
            // A command can name a key twice.
            if (entry.equals(queue.waiting.peekLast())) {
                continue;
            }
            if (queue.holder == null && queue.waiting.isEmpty()) {
                changedQueues.add(queue);
            }
            queue.waiting.add(entry);
            entry.queues.add(queue);
        }
        if (entry.queues.isEmpty()) {
            withoutKeys.add(entry);
        }
    }

    /// Reports the outcomes of the operations that have ended, and sends all operations that may start now.
    void advance(@Nullable Topology topology, long nowNanos, Consumer<Call> dispatcher) {
        while (!ended.isEmpty()) {
            finish(ended.remove(), nowNanos);
        }
        while (!withoutKeys.isEmpty()) {
            dispatcher.accept(aloneCall(withoutKeys.remove(), nowNanos));
        }
        while (!changedQueues.isEmpty() || !changedScopes.isEmpty()) {
            Call next = changedQueues.isEmpty()
                    ? nextBatch(removeFirst(changedScopes), topology, nowNanos)
                    : examine(changedQueues.remove(), topology, nowNanos);
            if (next != null) {
                dispatcher.accept(next);
            }
        }
    }

    private static <T> T removeFirst(Set<T> set) {
        T first = set.iterator().next();
        set.remove(first);
        return first;
    }

    /// Decides about the first call of a key. Returns a call to send now, or null.
    private @Nullable Call examine(KeyQueue queue, @Nullable Topology topology, long nowNanos) {
        Entry first = queue.waiting.peek();
        if (first == null && queue.holder == null && !queue.isBlocked) {
            queues.remove(ByteBuffer.wrap(queue.key), queue);
        }
        if (first == null || !hasTurn(first, null)) {
            return null;
        } else if (isBlocked(first)) {
            for (KeyQueue each : first.queues) {
                each.waiting.remove();
                each.isBlocked = true;
                changedQueues.add(each);
            }
            first.call.refuse(BLOCKED);
            return null;
        }
        Scope scope = queue.waiting.size() == 1 ? null : scopeOf(queue, topology);
        if (scope == null || !fits(first, scope, topology)) {
            return aloneCall(first, nowNanos);
        }
        scope.readyQueues.add(queue);
        changedScopes.add(scope);
        return null;
    }

    /// Returns whether all earlier calls on the keys of an entry have ended, or are part of `batch`.
    private static boolean hasTurn(Entry entry, @Nullable Operation batch) {
        for (KeyQueue queue : entry.queues) {
            if (!entry.equals(queue.waiting.peek()) || (queue.holder != null && !queue.holder.equals(batch))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isBlocked(Entry entry) {
        for (KeyQueue queue : entry.queues) {
            if (queue.isBlocked) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Scope scopeOf(KeyQueue queue, @Nullable Topology topology) {
        if (topology != null && topology.hasLeaderlessTransactionsOn(queue.key)) {
            queue.ownScope = queue.ownScope == null ? new Scope() : queue.ownScope;
            return queue.ownScope;
        }
        String name = topology == null ? null : topology.transactionScopeOf(queue.key);
        return name == null ? null : scopes.computeIfAbsent(name, unused -> new Scope());
    }

    /// Returns whether an entry may be part of a batch, given that one of its keys is in `scope`.
    private boolean fits(Entry entry, Scope scope, @Nullable Topology topology) {
        return !entry.mustGoAlone
                && (!scope.equals(entry.queues.get(0).ownScope) || Batch.isMergingWrite(entry.command()))
                && (entry.queues.size() == 1
                        || entry.queues.stream().allMatch(queue -> scope.equals(scopeOf(queue, topology))));
    }

    /// Collects the waiting calls of a scope. Returns the call that sends them, or null if there is nothing to send.
    private @Nullable Call nextBatch(Scope scope, @Nullable Topology topology, long nowNanos) {
        Operation batch = new Operation();
        while (!scope.isBusy && !scope.readyQueues.isEmpty() && hasRoom(batch, scope)) {
            KeyQueue queue = removeFirst(scope.readyQueues);
            while (hasRoom(batch, scope) && mayJoin(queue.waiting.peek(), batch, scope, topology)) {
                take(queue.waiting.element(), batch);
            }
            if (queue.holder == null) {
                changedQueues.add(queue);
            }
        }
        if (batch.entries.isEmpty()) {
            return null;
        }
        scope.isBusy = true;
        List<Command> commands = batch.entries.stream().map(Entry::command).toList();
        return commands.size() == 1
                ? callOf(batch, scope, batch.entries.get(0).call.request(), nowNanos)
                : callOf(batch, scope, Batch.requestOf(commands), nowNanos).asBatch();
    }

    private static boolean hasRoom(Operation batch, Scope scope) {
        return batch.entries.size() < scope.limit.commands() && batch.bytes < BatchLimit.BYTES_MAX;
    }

    private boolean mayJoin(@Nullable Entry entry, Operation batch, Scope scope, @Nullable Topology topology) {
        return entry != null && hasTurn(entry, batch) && !isBlocked(entry) && fits(entry, scope, topology);
    }

    /// Moves an entry from the queues of its keys into an operation.
    private static void take(Entry entry, Operation operation) {
        operation.entries.add(entry);
        for (byte[] word : entry.command().words()) {
            operation.bytes += word.length;
        }
        for (KeyQueue queue : entry.queues) {
            queue.waiting.remove();
            if (queue.holder == null) {
                queue.holder = operation;
                operation.queues.add(queue);
            }
        }
    }

    private Call aloneCall(Entry entry, long nowNanos) {
        Operation operation = new Operation();
        take(entry, operation);
        return callOf(operation, null, entry.call.request(), nowNanos);
    }

    private Call callOf(Operation operation, @Nullable Scope scope, Request request, long nowNanos) {
        Call call = new Call(
                request,
                nowNanos + timeoutNanos,
                outcome -> ended.add(new Ended(operation, scope, request, nowNanos, outcome)));
        call.sender = this;
        return call;
    }

    /// Frees the keys of an operation, and ends its calls or queues them again.
    private void finish(Ended end, long nowNanos) {
        List<Entry> entries = end.operation().entries;
        Outcome outcome = end.outcome();
        Scope scope = end.scope();
        for (KeyQueue queue : end.operation().queues) {
            queue.holder = null;
            changedQueues.add(queue);
        }
        if (scope != null) {
            scope.isBusy = false;
            changedScopes.add(scope);
        }
        if (scope == null || entries.size() == 1) {
            complete(entries.get(0), outcome);
        } else if (Batch.isRefused(end.request(), outcome)) {
            scope.limit.recordRefusal(entries.size());
            queueAgain(entries);
        } else {
            if (outcome.kind() == Outcome.Kind.ANSWERED && outcome.attempts() == 1) {
                scope.limit.recordReply(
                        entries.size(),
                        nowNanos - end.sentNanos(),
                        outcome.reply().weight());
            }
            for (int position = 0; position < entries.size(); position++) {
                complete(entries.get(position), Batch.outcomeOf(end.request(), position, outcome));
            }
        }
    }

    /// Puts the calls of a refused batch back in front of their queues. They are sent in smaller batches, and finally
    /// alone, so that each call gets the reply that it would get without batching.
    private static void queueAgain(List<Entry> entries) {
        for (int position = entries.size() - 1; position >= 0; position--) {
            Entry entry = entries.get(position);
            entry.mustGoAlone = entries.size() <= BatchLimit.COMMANDS_MIN;
            entry.queues.forEach(queue -> queue.waiting.addFirst(entry));
        }
    }

    private static void complete(Entry entry, Outcome outcome) {
        if (outcome.kind() == Outcome.Kind.UNKNOWN) {
            entry.queues.forEach(queue -> queue.isBlocked = true);
        }
        entry.call.completion.accept(outcome);
    }

    /// Ends all calls. The operations that were in flight must have ended.
    void close(String reason) {
        while (!ended.isEmpty()) {
            Ended end = ended.remove();
            finish(end, end.sentNanos());
        }
        Set<Entry> unsent = new LinkedHashSet<>(withoutKeys);
        queues.values().forEach(queue -> unsent.addAll(queue.waiting));
        withoutKeys.clear();
        queues.values().forEach(queue -> queue.waiting.clear());
        unsent.forEach(entry -> entry.call.refuse(reason));
    }
}
