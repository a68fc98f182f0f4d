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

/// Sends commands at once, except that each waits for the earlier ones on its keys. Thread-safe.
///
/// Commands that are in flight together can change places when one of them is retried, so waiting is the only way to
/// keep their order.
final class Pipeline implements AsyncCommands {
    private final Caller caller;
    /// For each key with a command that is open or unknown: whether all its commands end with known outcomes.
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
            caller.deliver(request, Outcome.refused(Limits.noRoom()), result);
            return result;
        }
        List<ByteBuffer> keys =
                command.keys().stream().map(ByteBuffer::wrap).distinct().toList();
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        BiConsumer<Outcome, Boolean> end = (outcome, isKnown) -> {
            if (isKnown) {
                forget(keys, known);
            }
            known.complete(isKnown);
            caller.limits().release();
            caller.deliver(request, outcome, result);
        };
        CompletableFuture<Boolean> earlier = enqueue(keys, known);
        Consumer<Boolean> go = isKnown -> {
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
        // On another thread, because a long queue that fails at once would otherwise overflow the stack.
        CompletableFuture<Void> unused =
                earlier.isDone() ? earlier.thenAccept(go) : earlier.thenAcceptAsync(go, caller::runCallback);
        return result;
    }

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
