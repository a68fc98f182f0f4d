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
    private final Map<ByteBuffer, CompletableFuture<Boolean>> lastByKey = new HashMap<>();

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
        // A stale read could miss an earlier write of this pipeline.
        Request request = caller.requestAvoidingStaleness(command);
        CompletableFuture<Reply> result = new CompletableFuture<>();
        if (!caller.limits().acquirePermit(caller.deadline())) {
            caller.deliver(request, Outcome.refused(Limits.rejectionReason()), result);
            return result;
        }
        List<ByteBuffer> keys =
                command.keys().stream().map(ByteBuffer::wrap).distinct().toList();
        // Completes when this command ends: with true if its outcome and those of its predecessors are known.
        CompletableFuture<Boolean> outcomeKnown = new CompletableFuture<>();
        BiConsumer<Outcome, Boolean> finish = (outcome, isKnown) -> {
            // After an unknown outcome the future stays in the map, which makes later commands on these keys fail.
            if (isKnown) {
                unregister(keys, outcomeKnown);
            }
            outcomeKnown.complete(isKnown);
            caller.limits().releasePermit();
            caller.deliver(request, outcome, result);
        };
        CompletableFuture<Boolean> predecessors = enqueue(keys, outcomeKnown);
        Consumer<Boolean> sendOrReject = isKnown -> {
            if (isKnown) {
                caller.send(
                        request,
                        caller.deadline(),
                        outcome -> finish.accept(outcome, outcome.kind() != Outcome.Kind.UNKNOWN));
            } else {
                finish.accept(
                        Outcome.refused(
                                "an earlier command on its key has an unknown outcome, and could still overtake it"),
                        false);
            }
        };
        // Continue on another thread. Otherwise a long queue of commands that all fail would overflow the stack.
        CompletableFuture<Void> unused = predecessors.isDone()
                ? predecessors.thenAccept(sendOrReject)
                : predecessors.thenAcceptAsync(sendOrReject, caller::runCallback);
        return result;
    }

    /// Registers a command as the last one on its keys. Returns a future that completes when its predecessors have
    /// ended, with true if all of their outcomes are known.
    private synchronized CompletableFuture<Boolean> enqueue(
            List<ByteBuffer> keys, CompletableFuture<Boolean> outcomeKnown) {
        CompletableFuture<Boolean> allKnown = CompletableFuture.completedFuture(true);
        for (ByteBuffer key : keys) {
            CompletableFuture<Boolean> previous = lastByKey.put(key, outcomeKnown);
            allKnown = previous == null ? allKnown : allKnown.thenCombine(previous, Boolean::logicalAnd);
        }
        return allKnown;
    }

    private synchronized void unregister(List<ByteBuffer> keys, CompletableFuture<Boolean> outcomeKnown) {
        keys.forEach(key -> lastByKey.remove(key, outcomeKnown));
    }
}
