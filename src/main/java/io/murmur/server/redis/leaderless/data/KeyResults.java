package io.murmur.server.redis.leaderless.data;

import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Key;
import io.murmur.resp.Reply;
import io.murmur.server.redis.command.Call;
import io.murmur.server.redis.command.FailureReplies;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// Runs a command such as `MGET` or `DEL`, which has a separate operation for each key.
final class KeyResults {
    private KeyResults() {}

    /// Reads the keys, and passes on what `toReply` makes of them. Replies with the first error instead, if there is
    /// one.
    static void readAll(
            Call call, List<Key> keys, BiFunction<Key, StoredObject, Reply> toReply, Consumer<List<Reply>> onRead) {
        collect(
                call,
                keys.stream().map(key -> new ClientOperation.Get(key, 0)).toList(),
                (key, outcome) -> outcome instanceof Outcome.Read(var object)
                        ? toReply.apply(key, object)
                        : FailureReplies.of(outcome),
                replies -> replies.stream()
                        .filter(Reply.Failure.class::isInstance)
                        .findFirst()
                        .ifPresentOrElse(call::answer, () -> onRead.accept(replies)));
    }

    /// Submits all operations.
    ///
    /// @param toReply converts the outcome for one key, so that its object need not stay in memory
    /// @param whenDone gets those replies in the order of the operations
    static void collect(
            Call call,
            List<? extends ClientOperation.OfKey> operations,
            BiFunction<Key, Outcome, Reply> toReply,
            Consumer<List<Reply>> whenDone) {
        Reply[] replies = new Reply[operations.size()];
        var pending = new AtomicInteger(replies.length);
        for (int i = 0; i < replies.length; i++) {
            int index = i;
            Key key = operations.get(i).key();
            call.submit(operations.get(i), outcome -> {
                replies[index] = toReply.apply(key, outcome);
                if (pending.decrementAndGet() == 0) {
                    whenDone.accept(Arrays.asList(replies));
                }
            });
        }
    }
}
