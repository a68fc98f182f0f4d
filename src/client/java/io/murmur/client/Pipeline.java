package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Sends commands concurrently, except that each command waits for the earlier commands on its keys. Thread-safe.
///
/// A retry can reorder commands that are in flight at the same time, so waiting is the only way to keep their order.
final class Pipeline implements AsyncCommands {
    private final Caller caller;
    /// A future for each key whose last command is unfinished or has an unknown outcome. It completes with true if
    /// all commands on the key have ended with a known outcome.
    private final Map<ByteBuffer, CompletableFuture<Boolean>> last = new HashMap<>();

    Pipeline(Caller caller) {
        this.caller = caller;
    }

    @Override
    public CompletableFuture<Reply> call(Object... words) {
        Command command = Command.of(words).requireStateless();
        if (command.mayBlock()) {
            throw new IllegalArgumentException(
                    command.name() + " may block, so it cannot be part of a pipeline. Use async()");
        }
        Request request = Request.of(command);
        CompletableFuture<Reply> result = new CompletableFuture<>();
        if (!caller.limits().reserve(caller.deadline())) {
            caller.deliver(request, Outcome.refused(Limits.rejectionReason()), result);
            return result;
        }
        List<ByteBuffer> keys =
                command.keys().stream().map(ByteBuffer::wrap).distinct().toList();
        // Completes when this command ends: with true if its outcome and those of its predecessors are known.
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        BiConsumer<Outcome, Boolean> end = (outcome, isKnown) -> {
            // After an unknown outcome the future stays in the map, which makes later commands on these keys fail.
            if (isKnown) {
                forget(keys, known);
            }
            known.complete(isKnown);
            caller.limits().release();
            caller.deliver(request, outcome, result);
        };
        CompletableFuture<Boolean> earlier = enqueue(keys, known);
        Consumer<Boolean> sendOrReject = isKnown -> {
            if (isKnown) {
                caller.send(
                        request,
                        caller.deadline(),
                        outcome -> end.accept(outcome, outcome.kind() != Outcome.Kind.UNKNOWN));
            } else {
                end.accept(
                        Outcome.refused(
                                "an earlier command on its key has an unknown outcome, and could still overtake it"),
                        false);
            }
        };
        // Continue on another thread. Otherwise a long queue of commands that all fail would overflow the stack.
        CompletableFuture<Void> unused = earlier.isDone()
                ? earlier.thenAccept(sendOrReject)
                : earlier.thenAcceptAsync(sendOrReject, caller::runCallback);
        return result;
    }

    /// Registers a command as the last one on its keys. Returns a future that completes when its predecessors have
    /// ended, with true if all of their outcomes are known.
    private synchronized CompletableFuture<Boolean> enqueue(List<ByteBuffer> keys, CompletableFuture<Boolean> known) {
        CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
        for (ByteBuffer key : keys) {
            CompletableFuture<Boolean> previous = last.put(key, known);
            all = previous == null ? all : all.thenCombine(previous, Boolean::logicalAnd);
        }
        return all;
    }

    private synchronized void forget(List<ByteBuffer> keys, CompletableFuture<Boolean> known) {
        keys.forEach(key -> last.remove(key, known));
    }
}
