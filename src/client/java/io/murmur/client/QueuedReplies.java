package io.murmur.client;

import io.murmur.client.internal.routing.Command;
import io.murmur.client.internal.routing.Outcome;
import io.murmur.client.internal.routing.Request;
import io.murmur.client.reply.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The futures of the commands that one run of a transaction has queued through [Transaction#writes]. Not thread-safe.
final class QueuedReplies {
    private final Thread bodyThread = Thread.currentThread();
    private final Map<Integer, CompletableFuture<Reply>> futuresByIndex = new LinkedHashMap<>();
    /// The replies of the commit, or the null reply if this run has not committed.
    private Reply replies = Reply.NULL;

    private @Nullable MurmurException failure;

    /// Returns the future of the command at an index of the transaction.
    CompletableFuture<Reply> futureOf(int index) {
        CompletableFuture<Reply> future = new QueuedFuture<>();
        futuresByIndex.put(index, future);
        return future;
    }

    /// Remembers the replies or the failure of the commit, and passes them on.
    Reply recordCommit(Supplier<Reply> result) {
        try {
            replies = result.get();
            return replies;
        } catch (MurmurException thrown) {
            failure = thrown;
            throw thrown;
        }
    }

    /// Completes all futures. This runs callbacks of the application, so the run must have ended.
    void complete(Caller caller, List<Command> commands) {
        futuresByIndex.forEach((index, future) -> {
            Command command = commands.get(index);
            Outcome outcome = replies.isNull()
                    ? Outcome.refused("this run of its transaction has not committed")
                    : Outcome.ofReply(command, replies.asList().get(index));
            if (outcome.kind() == Outcome.Kind.ANSWERED) {
                future.complete(outcome.reply());
            } else {
                future.completeExceptionally(
                        failure != null ? failure : caller.toException(Request.of(command), outcome));
            }
        });
    }

    /// A future that throws if the body waits for it, because that wait could never end.
    private final class QueuedFuture<T> extends CompletableFuture<T> {
        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new QueuedFuture<>();
        }

        @Override
        public T join() {
            refuseEndlessWait();
            return super.join();
        }

        @Override
        public T get() throws InterruptedException, ExecutionException {
            refuseEndlessWait();
            return super.get();
        }

        private void refuseEndlessWait() {
            if (Thread.currentThread().equals(bodyThread)
                    && !isDone()
                    && !futuresByIndex.values().stream().allMatch(CompletableFuture::isDone)) {
                throw new IllegalStateException(
                        "this result is available only after the transaction. Use reads() to read inside its body");
            }
        }
    }
}
